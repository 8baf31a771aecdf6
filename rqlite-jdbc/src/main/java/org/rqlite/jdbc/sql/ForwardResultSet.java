// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.ResultSet;
import java.sql.SQLException;

/// Refuses to move a cursor in any way but forward, and to change its rows.
interface ForwardResultSet extends ResultSet {
    @Override
    default void insertRow() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void updateRow() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void deleteRow() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void refreshRow() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void cancelRowUpdates() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void moveToInsertRow() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void moveToCurrentRow() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default boolean rowUpdated() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default boolean rowInserted() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default boolean rowDeleted() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default void beforeFirst() throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default void afterLast() throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default boolean first() throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default boolean last() throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default boolean previous() throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default boolean absolute(int row) throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default boolean relative(int rows) throws SQLException {
        throw Errors.forwardOnly();
    }

    @Override
    default String getCursorName() throws SQLException {
        throw Errors.readOnly();
    }

    @Override
    default int getType() {
        return TYPE_FORWARD_ONLY;
    }

    @Override
    default int getConcurrency() {
        return CONCUR_READ_ONLY;
    }

    @Override
    default int getHoldability() {
        return HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    default int getFetchDirection() {
        return FETCH_FORWARD;
    }

    @Override
    default void setFetchDirection(int direction) throws SQLException {
        if (direction != FETCH_FORWARD) throw Errors.forwardOnly();
    }
}
