// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Array;
import java.sql.CallableStatement;
import java.sql.ClientInfoStatus;
import java.sql.Connection;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Struct;
import java.util.Collections;
import java.util.HashMap;
import java.util.Properties;
import java.util.Set;

/// Refuses the methods of a connection for which SQLite has nothing.
interface ConnectionRefusals extends Connection {
    @Override
    default CallableStatement prepareCall(String sql) throws SQLException {
        throw noProcedures();
    }

    @Override
    default CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
        throw noProcedures();
    }

    @Override
    default CallableStatement prepareCall(String sql, int type, int concurrency, int holdability) throws SQLException {
        throw noProcedures();
    }

    @Override
    default SQLXML createSQLXML() throws SQLException {
        throw Errors.noType("SQLXML");
    }

    @Override
    default Array createArrayOf(String type, Object[] elements) throws SQLException {
        throw Errors.noType("Array");
    }

    @Override
    default Struct createStruct(String type, Object[] attributes) throws SQLException {
        throw Errors.noType("Struct");
    }

    @Override
    default void setClientInfo(String name, String value) throws SQLClientInfoException {
        throw noClientProperties(Collections.singleton(name));
    }

    @Override
    default void setClientInfo(Properties properties) throws SQLClientInfoException {
        if (!properties.isEmpty()) throw noClientProperties(properties.stringPropertyNames());
    }

    private static SQLException noProcedures() {
        return Errors.unsupported("SQLite has no stored procedures");
    }

    private static SQLClientInfoException noClientProperties(Set<String> names) {
        var reasons = new HashMap<String, ClientInfoStatus>();
        for (var name : names) reasons.put(name, ClientInfoStatus.REASON_UNKNOWN_PROPERTY);
        return new SQLClientInfoException("client info is not supported", Errors.NOT_SUPPORTED, reasons);
    }
}
