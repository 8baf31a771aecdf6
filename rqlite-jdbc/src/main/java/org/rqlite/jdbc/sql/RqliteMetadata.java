// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes the database of one connection.
final class RqliteMetadata implements Features, Traits, Unwrapped {
    static final String ROW_COLUMNS =
            "SCOPE# COLUMN_NAME DATA_TYPE# TYPE_NAME COLUMN_SIZE# BUFFER_LENGTH# DECIMAL_DIGITS# PSEUDO_COLUMN#";
    // in the order of their codes in java.sql.Types
    private static final List<String> TYPES = List.of(
            "TINYINT",
            "BIGINT",
            "CHAR",
            "NUMERIC",
            "DECIMAL",
            "INTEGER",
            "SMALLINT",
            "FLOAT",
            "REAL",
            "DOUBLE",
            "TEXT",
            "VARCHAR",
            "BOOLEAN",
            "DATE",
            "TIME",
            "TIMESTAMP",
            "BLOB",
            "CLOB");

    private final RqliteConnection connection;
    private final String url;
    private final String user;
    private @Nullable String sqliteVersion;

    RqliteMetadata(RqliteConnection connection, String url, String user) {
        this.connection = connection;
        this.url = url;
        this.user = user;
    }

    /// A list of things that SQLite does not have.
    private ResultSet none(String header) throws SQLException {
        return new Listing(connection, header).open();
    }

    private static int part(String version, int index) {
        return Integer.parseInt(version.split("\\D", -1)[index]);
    }

    @Override
    public Connection getConnection() {
        return connection;
    }

    @Override
    public String getURL() {
        return url;
    }

    @Override
    public String getUserName() {
        return user;
    }

    @Override
    public boolean isReadOnly() throws SQLException {
        return connection.isReadOnly();
    }

    @Override
    public String getDatabaseProductVersion() throws SQLException {
        if (sqliteVersion == null) sqliteVersion = connection.sqliteVersion();
        return sqliteVersion;
    }

    @Override
    public int getDatabaseMajorVersion() throws SQLException {
        return part(getDatabaseProductVersion(), 0);
    }

    @Override
    public int getDatabaseMinorVersion() throws SQLException {
        return part(getDatabaseProductVersion(), 1);
    }

    @Override
    public String getDriverName() {
        return "rqlite JDBC";
    }

    @Override
    public String getDriverVersion() {
        return "0.1";
    }

    @Override
    public int getDriverMajorVersion() {
        return part(getDriverVersion(), 0);
    }

    @Override
    public int getDriverMinorVersion() {
        return part(getDriverVersion(), 1);
    }

    @Override
    public ResultSet getTables(
            @Nullable String catalog, @Nullable String schema, @Nullable String table, String @Nullable [] types)
            throws SQLException {
        return new Tables(connection, catalog, schema).tables(table, types);
    }

    @Override
    public ResultSet getColumns(
            @Nullable String catalog, @Nullable String schema, @Nullable String table, @Nullable String column)
            throws SQLException {
        return new Tables(connection, catalog, schema).columns(table, column);
    }

    @Override
    public ResultSet getPrimaryKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
            throws SQLException {
        return new Tables(connection, catalog, schema).primaryKey(table);
    }

    @Override
    public ResultSet getBestRowIdentifier(
            @Nullable String catalog, @Nullable String schema, @Nullable String table, int scope, boolean nullable)
            throws SQLException {
        return new Tables(connection, catalog, schema).rowIdentifier(table, nullable);
    }

    @Override
    public ResultSet getImportedKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
            throws SQLException {
        return new Tables(connection, catalog, schema).foreignKeys(null, table);
    }

    @Override
    public ResultSet getExportedKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
            throws SQLException {
        return new Tables(connection, catalog, schema).foreignKeys(table, null);
    }

    @Override
    public ResultSet getCrossReference(
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String parent,
            @Nullable String childCatalog,
            @Nullable String childSchema,
            @Nullable String child)
            throws SQLException {
        boolean asked = Tables.holdsAll(catalog, schema) && Tables.holdsAll(childCatalog, childSchema);
        return new Tables(connection, asked).foreignKeys(parent, child);
    }

    @Override
    public ResultSet getIndexInfo(
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String table,
            boolean unique,
            boolean approximate)
            throws SQLException {
        return new Tables(connection, catalog, schema).indexes(table, unique);
    }

    @Override
    public ResultSet getTableTypes() throws SQLException {
        return new Listing(connection, "TABLE_TYPE")
                .add("SYSTEM TABLE")
                .add("TABLE")
                .add("VIEW")
                .open();
    }

    @Override
    public ResultSet getTypeInfo() throws SQLException {
        var listing = new Listing(
                connection,
                "TYPE_NAME DATA_TYPE# PRECISION# LITERAL_PREFIX LITERAL_SUFFIX CREATE_PARAMS NULLABLE#"
                        + " CASE_SENSITIVE? SEARCHABLE# UNSIGNED_ATTRIBUTE? FIXED_PREC_SCALE? AUTO_INCREMENT?"
                        + " LOCAL_TYPE_NAME MINIMUM_SCALE# MAXIMUM_SCALE# SQL_DATA_TYPE# SQL_DATETIME_SUB#"
                        + " NUM_PREC_RADIX#");
        for (var name : TYPES) {
            int code = DeclaredType.parse(name).code();
            boolean text = code == Types.CHAR || code == Types.VARCHAR || code == Types.CLOB;
            String quote = text || code >= Types.DATE ? "'" : null;
            listing.add(
                    name,
                    code,
                    0,
                    code == Types.BLOB ? "x'" : quote,
                    quote,
                    null,
                    typeNullable,
                    text,
                    typeSearchable,
                    false,
                    false,
                    code == Types.INTEGER,
                    null,
                    0,
                    0,
                    0,
                    0,
                    10);
        }
        return listing.open();
    }

    @Override
    public ResultSet getFunctions(@Nullable String catalog, @Nullable String schema, @Nullable String function)
            throws SQLException {
        return new Listing(connection, "FUNCTION_CAT FUNCTION_SCHEM FUNCTION_NAME REMARKS FUNCTION_TYPE# SPECIFIC_NAME")
                .select(
                        "SELECT DISTINCT NULL, NULL, name, NULL, 1, name FROM pragma_function_list"
                                + " WHERE ? AND name LIKE coalesce(?, '%') ESCAPE '\\' ORDER BY name",
                        Tables.holdsAll(catalog, schema) ? 1L : 0L, function)
                .open();
    }

    @Override
    public ResultSet getFunctionColumns(String catalog, String schema, String function, String column)
            throws SQLException {
        throw Errors.unsupported("SQLite does not describe the parameters of its functions");
    }

    @Override
    public ResultSet getCatalogs() throws SQLException {
        return none("TABLE_CAT");
    }

    @Override
    public ResultSet getSchemas() throws SQLException {
        return none("TABLE_SCHEM TABLE_CATALOG");
    }

    @Override
    public ResultSet getSchemas(String catalog, String schema) throws SQLException {
        return getSchemas();
    }

    @Override
    public ResultSet getVersionColumns(String catalog, String schema, String table) throws SQLException {
        return none(ROW_COLUMNS);
    }

    @Override
    public ResultSet getClientInfoProperties() throws SQLException {
        return none("NAME MAX_LEN# DEFAULT_VALUE DESCRIPTION");
    }

    @Override
    public ResultSet getProcedures(String catalog, String schema, String procedure) throws SQLException {
        return none("PROCEDURE_CAT PROCEDURE_SCHEM PROCEDURE_NAME RESERVED1 RESERVED2 RESERVED3 REMARKS"
                + " PROCEDURE_TYPE# SPECIFIC_NAME");
    }

    @Override
    public ResultSet getProcedureColumns(String catalog, String schema, String procedure, String column)
            throws SQLException {
        return none("PROCEDURE_CAT PROCEDURE_SCHEM PROCEDURE_NAME COLUMN_NAME COLUMN_TYPE# DATA_TYPE#"
                + " TYPE_NAME PRECISION# LENGTH# SCALE# RADIX# NULLABLE# REMARKS COLUMN_DEF SQL_DATA_TYPE#"
                + " SQL_DATETIME_SUB# CHAR_OCTET_LENGTH# ORDINAL_POSITION# IS_NULLABLE SPECIFIC_NAME");
    }

    @Override
    public ResultSet getColumnPrivileges(String catalog, String schema, String table, String column)
            throws SQLException {
        return none("TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME GRANTOR GRANTEE PRIVILEGE IS_GRANTABLE");
    }

    @Override
    public ResultSet getTablePrivileges(String catalog, String schema, String table) throws SQLException {
        return none("TABLE_CAT TABLE_SCHEM TABLE_NAME GRANTOR GRANTEE PRIVILEGE IS_GRANTABLE");
    }

    @Override
    public ResultSet getUDTs(String catalog, String schema, String type, int[] types) throws SQLException {
        return none("TYPE_CAT TYPE_SCHEM TYPE_NAME CLASS_NAME DATA_TYPE# REMARKS BASE_TYPE#");
    }

    @Override
    public ResultSet getSuperTypes(String catalog, String schema, String type) throws SQLException {
        return none("TYPE_CAT TYPE_SCHEM TYPE_NAME SUPERTYPE_CAT SUPERTYPE_SCHEM SUPERTYPE_NAME");
    }

    @Override
    public ResultSet getSuperTables(String catalog, String schema, String table) throws SQLException {
        return none("TABLE_CAT TABLE_SCHEM TABLE_NAME SUPERTABLE_NAME");
    }

    @Override
    public ResultSet getAttributes(String catalog, String schema, String type, String attribute) throws SQLException {
        return none("TYPE_CAT TYPE_SCHEM TYPE_NAME ATTR_NAME DATA_TYPE# ATTR_TYPE_NAME ATTR_SIZE#"
                + " DECIMAL_DIGITS# NUM_PREC_RADIX# NULLABLE# REMARKS ATTR_DEF SQL_DATA_TYPE#"
                + " SQL_DATETIME_SUB# CHAR_OCTET_LENGTH# ORDINAL_POSITION# IS_NULLABLE SCOPE_CATALOG"
                + " SCOPE_SCHEMA SCOPE_TABLE SOURCE_DATA_TYPE#");
    }

    @Override
    public ResultSet getPseudoColumns(String catalog, String schema, String table, String column) throws SQLException {
        return none("TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME DATA_TYPE# COLUMN_SIZE# DECIMAL_DIGITS#"
                + " NUM_PREC_RADIX# COLUMN_USAGE REMARKS CHAR_OCTET_LENGTH# IS_NULLABLE");
    }
}
