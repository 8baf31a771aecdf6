// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import org.jspecify.annotations.Nullable;

/// The setters of a prepared statement, each a conversion for [#bind].
///
/// A date or a time is stored as milliseconds since 1970, which no `Calendar` changes.
interface Setters extends PreparedStatement {
    /// Gives a parameter a value as SQLite holds it.
    void bind(int parameter, @Nullable Object value) throws SQLException;

    @Override
    default void setBoolean(int parameter, boolean value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setByte(int parameter, byte value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setShort(int parameter, short value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setInt(int parameter, int value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setLong(int parameter, long value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setFloat(int parameter, float value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setDouble(int parameter, double value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setBigDecimal(int parameter, @Nullable BigDecimal value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setString(int parameter, @Nullable String value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setDate(int parameter, @Nullable Date value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setTime(int parameter, @Nullable Time value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setTimestamp(int parameter, @Nullable Timestamp value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setBlob(int parameter, @Nullable Blob value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setClob(int parameter, @Nullable Clob value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setNClob(int parameter, @Nullable NClob value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setURL(int parameter, @Nullable URL value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setNString(int parameter, @Nullable String value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setBinaryStream(int parameter, @Nullable InputStream value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setBlob(int parameter, @Nullable InputStream value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setCharacterStream(int parameter, @Nullable Reader value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setNCharacterStream(int parameter, @Nullable Reader value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setClob(int parameter, @Nullable Reader value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setNClob(int parameter, @Nullable Reader value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setDate(int parameter, @Nullable Date value, @Nullable Calendar calendar) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setTime(int parameter, @Nullable Time value, @Nullable Calendar calendar) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setTimestamp(int parameter, @Nullable Timestamp value, @Nullable Calendar calendar)
            throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setRef(int parameter, Ref value) throws SQLException {
        throw Errors.noType("Ref");
    }

    @Override
    default void setArray(int parameter, Array value) throws SQLException {
        throw Errors.noType("Array");
    }

    @Override
    default void setRowId(int parameter, RowId value) throws SQLException {
        throw Errors.noType("RowId");
    }

    @Override
    default void setSQLXML(int parameter, SQLXML value) throws SQLException {
        throw Errors.noType("SQLXML");
    }

    @Override
    default void setBytes(int parameter, byte @Nullable [] value) throws SQLException {
        setObject(parameter, value);
    }

    @Override
    default void setNull(int parameter, int type) throws SQLException {
        bind(parameter, null);
    }

    @Override
    default void setNull(int parameter, int type, String typeName) throws SQLException {
        bind(parameter, null);
    }

    @Override
    default void setObject(int parameter, @Nullable Object value) throws SQLException {
        bind(parameter, value == null ? null : Arguments.stored(value));
    }

    @Override
    default void setObject(int parameter, @Nullable Object value, int type) throws SQLException {
        bind(parameter, value == null ? null : Arguments.stored(value, type));
    }

    @Override
    default void setObject(int parameter, @Nullable Object value, int type, int scaleOrLength) throws SQLException {
        bind(parameter, value == null ? null : Arguments.stored(value, type, scaleOrLength));
    }

    @Override
    default void setObject(int parameter, @Nullable Object value, SQLType type) throws SQLException {
        setObject(parameter, value, code(type));
    }

    @Override
    default void setObject(int parameter, @Nullable Object value, SQLType type, int scaleOrLength) throws SQLException {
        setObject(parameter, value, code(type), scaleOrLength);
    }

    @Override
    default void setBinaryStream(int parameter, @Nullable InputStream value, long length) throws SQLException {
        bind(parameter, value == null ? null : Arguments.read(value, length));
    }

    @Override
    default void setBinaryStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
        setBinaryStream(parameter, value, (long) length);
    }

    @Override
    default void setBlob(int parameter, @Nullable InputStream value, long length) throws SQLException {
        setBinaryStream(parameter, value, length);
    }

    @Override
    default void setAsciiStream(int parameter, @Nullable InputStream value) throws SQLException {
        bind(parameter, value == null ? null : Values.text(Arguments.read(value)));
    }

    @Override
    default void setAsciiStream(int parameter, @Nullable InputStream value, long length) throws SQLException {
        bind(parameter, value == null ? null : Values.text(Arguments.read(value, length)));
    }

    @Override
    default void setAsciiStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
        setAsciiStream(parameter, value, (long) length);
    }

    @Deprecated
    @Override
    default void setUnicodeStream(int parameter, InputStream value, int length) throws SQLException {
        throw Errors.unsupported("setUnicodeStream is not supported: use setCharacterStream");
    }

    @Override
    default void setCharacterStream(int parameter, @Nullable Reader value, long length) throws SQLException {
        bind(parameter, value == null ? null : Arguments.readExactly(value, length));
    }

    @Override
    default void setCharacterStream(int parameter, @Nullable Reader value, int length) throws SQLException {
        setCharacterStream(parameter, value, (long) length);
    }

    @Override
    default void setNCharacterStream(int parameter, @Nullable Reader value, long length) throws SQLException {
        setCharacterStream(parameter, value, length);
    }

    @Override
    default void setClob(int parameter, @Nullable Reader value, long length) throws SQLException {
        setCharacterStream(parameter, value, length);
    }

    @Override
    default void setNClob(int parameter, @Nullable Reader value, long length) throws SQLException {
        setCharacterStream(parameter, value, length);
    }

    private static int code(SQLType type) throws SQLException {
        if (type instanceof JDBCType known) return known.getVendorTypeNumber();
        throw Errors.noType(String.valueOf(type));
    }
}
