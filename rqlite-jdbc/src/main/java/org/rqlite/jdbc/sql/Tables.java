// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists the tables of the database with their columns, keys and indexes. Each list takes one call.
///
/// All tables are in no catalog and no schema. Each query has a first parameter that says whether they are asked for.
final class Tables {
    private static final int SIZE_UNKNOWN = 2_000_000_000; // as sqlite-jdbc reports it
    private static final String TABLES = """
            SELECT NULL, NULL, name, CASE WHEN type = 'view' THEN 'VIEW'
                WHEN type = 'shadow' OR name LIKE 'sqlite\\_%' ESCAPE '\\' THEN 'SYSTEM TABLE' ELSE 'TABLE' END
            FROM pragma_table_list WHERE ?1 AND schema = 'main' AND name LIKE coalesce(?2, '%') ESCAPE '\\'
            ORDER BY 4, 3""";
    // a view whose table is gone has ncol = 0, and asking for its columns would fail the whole query
    private static final String COLUMNS = """
            SELECT t.name, c.name, c.type, c."notnull", c.dflt_value, c.cid + 1, c.hidden > 1,
                CASE WHEN c.pk THEN (SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = t.name) END
            FROM pragma_table_list t CROSS JOIN pragma_table_xinfo(t.name, 'main') c
            WHERE ?1 AND t.schema = 'main' AND t.ncol > 0 AND t.name LIKE coalesce(?2, '%') ESCAPE '\\'
                AND c.hidden <> 1 AND c.name LIKE coalesce(?3, '%') ESCAPE '\\'
            ORDER BY t.name, c.cid""";
    private static final String PRIMARY_KEY = """
            SELECT t.name, c.name, c.pk, t.sql, c.type, c."notnull"
            FROM sqlite_schema t CROSS JOIN pragma_table_info(t.name, 'main') c
            WHERE ?1 AND t.type = 'table' AND t.name = coalesce(?2, t.name) COLLATE NOCASE AND c.pk
            ORDER BY t.name, c.name""";
    private static final String FOREIGN_KEYS = """
            SELECT coalesce(p.name, k."table") AS parent,
                coalesce((SELECT name FROM pragma_table_info(p.name, 'main')
                    WHERE CASE WHEN k."to" IS NULL THEN pk = k.seq + 1 ELSE name = k."to" COLLATE NOCASE END), k."to", ''),
                t.name AS child, k."from", k.seq + 1, k.on_update, k.on_delete, k.id, t.sql, p.sql
            FROM sqlite_schema t CROSS JOIN pragma_foreign_key_list(t.name, 'main') k
                LEFT JOIN sqlite_schema p ON p.type = 'table' AND p.name = k."table" COLLATE NOCASE
            WHERE ?1 AND t.type = 'table' AND k."table" = coalesce(?2, k."table") COLLATE NOCASE
                AND t.name = coalesce(?3, t.name) COLLATE NOCASE
            ORDER BY parent, child, k.id, k.seq""";
    private static final String INDEXES = """
            SELECT NULL, NULL, t.name, NOT i."unique", NULL, i.name, 3, c.seqno + 1, c.name,
                CASE WHEN c."desc" THEN 'D' ELSE 'A' END, 0, 0,
                CASE WHEN i.partial THEN (SELECT sql FROM sqlite_schema WHERE type = 'index' AND name = i.name) END
            FROM sqlite_schema t CROSS JOIN pragma_index_list(t.name, 'main') i
                CROSS JOIN pragma_index_xinfo(i.name, 'main') c
            WHERE ?1 AND t.type = 'table' AND t.name = coalesce(?2, t.name) COLLATE NOCASE AND c.key
                AND (i."unique" OR NOT ?3)
            ORDER BY 4, 6, 8""";

    private final RqliteConnection connection;
    private final long asked;

    /// The tables in a catalog and a schema.
    Tables(RqliteConnection connection, @Nullable String catalog, @Nullable String schemaPattern) {
        this(connection, holdsAll(catalog, schemaPattern));
    }

    Tables(RqliteConnection connection, boolean asked) {
        this.connection = connection;
        this.asked = asked ? 1 : 0;
    }

    static boolean holdsAll(@Nullable String catalog, @Nullable String schemaPattern) {
        return isMain(catalog) && (isMain(schemaPattern) || "%".equals(schemaPattern));
    }

    /// Whether the name of a catalog or a schema means the one database: none, or SQLite's name for it.
    static boolean isMain(@Nullable String name) {
        return name == null || name.isEmpty() || name.equalsIgnoreCase("main");
    }

    ResultSet tables(@Nullable String pattern, String @Nullable [] types) throws SQLException {
        var listing = new Listing(
                connection,
                "TABLE_CAT TABLE_SCHEM TABLE_NAME TABLE_TYPE REMARKS TYPE_CAT TYPE_SCHEM TYPE_NAME"
                        + " SELF_REFERENCING_COL_NAME REF_GENERATION");
        for (var row : connection.select(TABLES, asked, pattern)) {
            if (types == null || Arrays.stream(types).anyMatch(String.valueOf(row[3])::equalsIgnoreCase))
                listing.add(row);
        }
        return listing.open();
    }

    ResultSet columns(@Nullable String tablePattern, @Nullable String columnPattern) throws SQLException {
        var listing = new Listing(
                connection,
                "TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME DATA_TYPE# TYPE_NAME COLUMN_SIZE#"
                        + " BUFFER_LENGTH# DECIMAL_DIGITS# NUM_PREC_RADIX# NULLABLE# REMARKS COLUMN_DEF"
                        + " SQL_DATA_TYPE# SQL_DATETIME_SUB# CHAR_OCTET_LENGTH# ORDINAL_POSITION# IS_NULLABLE"
                        + " SCOPE_CATALOG SCOPE_SCHEMA SCOPE_TABLE SOURCE_DATA_TYPE# IS_AUTOINCREMENT"
                        + " IS_GENERATEDCOLUMN");
        for (var row : connection.select(COLUMNS, asked, tablePattern, columnPattern)) {
            var type = DeclaredType.parse(String.valueOf(row[2]));
            boolean nullable = !isTrue(row[3]);
            listing.add(
                    null,
                    null,
                    row[0],
                    row[1],
                    type.code(),
                    name(type),
                    size(type),
                    SIZE_UNKNOWN,
                    type.scale(),
                    10,
                    nullable,
                    null,
                    row[4],
                    0,
                    0,
                    SIZE_UNKNOWN,
                    row[5],
                    yesOrNo(nullable),
                    null,
                    null,
                    null,
                    null,
                    yesOrNo(TableDefinition.parse(row[7]).autoIncrement()),
                    yesOrNo(isTrue(row[6])));
        }
        return listing.open();
    }

    /// A column without a type behaves as one of the type `BLOB`: it stores each value as it comes.
    private static String name(DeclaredType type) {
        return type.name().isEmpty() ? "BLOB" : type.name();
    }

    private static int size(DeclaredType type) {
        return type.precision() > 0 ? type.precision() : SIZE_UNKNOWN;
    }

    private static boolean isTrue(@Nullable Object value) {
        return value instanceof Long number && number != 0;
    }

    private static String yesOrNo(boolean truth) {
        return truth ? "YES" : "NO";
    }

    ResultSet primaryKey(@Nullable String table) throws SQLException {
        var listing = new Listing(connection, "TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME KEY_SEQ# PK_NAME");
        for (var row : connection.select(PRIMARY_KEY, asked, table)) {
            listing.add(
                    null,
                    null,
                    row[0],
                    row[1],
                    row[2],
                    TableDefinition.parse(row[3]).primaryKey().orElse(null));
        }
        return listing.open();
    }

    ResultSet rowIdentifier(@Nullable String table, boolean nullable) throws SQLException {
        var listing = new Listing(connection, RqliteMetadata.ROW_COLUMNS);
        List<@Nullable Object[]> key = connection.select(PRIMARY_KEY, asked, table);
        for (var row : key) {
            var type = DeclaredType.parse(String.valueOf(row[4]));
            boolean isRowid = key.size() == 1 && type.name().equals("INTEGER");
            if (!nullable && !isRowid && !isTrue(row[5]))
                return new Listing(connection, RqliteMetadata.ROW_COLUMNS).open();
            listing.add(
                    DatabaseMetaData.bestRowSession,
                    row[1],
                    type.code(),
                    name(type),
                    size(type),
                    null,
                    type.scale(),
                    DatabaseMetaData.bestRowNotPseudo);
        }
        return listing.open();
    }

    /// The foreign keys from a child table to a parent table; null stands for any table.
    ResultSet foreignKeys(@Nullable String parent, @Nullable String child) throws SQLException {
        var listing = new Listing(
                connection,
                "PKTABLE_CAT PKTABLE_SCHEM PKTABLE_NAME PKCOLUMN_NAME FKTABLE_CAT FKTABLE_SCHEM"
                        + " FKTABLE_NAME FKCOLUMN_NAME KEY_SEQ# UPDATE_RULE# DELETE_RULE# FK_NAME PK_NAME"
                        + " DEFERRABILITY#");
        for (var row : connection.select(FOREIGN_KEYS, asked, parent, child)) {
            var key = TableDefinition.parse(row[8]).foreignKeys().get(Integer.parseInt(String.valueOf(row[7])));
            listing.add(
                    null,
                    null,
                    row[0],
                    row[1],
                    null,
                    null,
                    row[2],
                    row[3],
                    row[4],
                    rule(row[5]),
                    rule(row[6]),
                    key.name(),
                    TableDefinition.parse(row[9]).primaryKey().orElse(""),
                    key.deferrability());
        }
        return listing.open();
    }

    private static int rule(@Nullable Object action) {
        return switch (String.valueOf(action)) {
            case "CASCADE" -> DatabaseMetaData.importedKeyCascade;
            case "RESTRICT" -> DatabaseMetaData.importedKeyRestrict;
            case "SET NULL" -> DatabaseMetaData.importedKeySetNull;
            case "SET DEFAULT" -> DatabaseMetaData.importedKeySetDefault;
            default -> DatabaseMetaData.importedKeyNoAction;
        };
    }

    ResultSet indexes(@Nullable String table, boolean unique) throws SQLException {
        var listing = new Listing(
                connection,
                "TABLE_CAT TABLE_SCHEM TABLE_NAME NON_UNIQUE? INDEX_QUALIFIER INDEX_NAME TYPE#"
                        + " ORDINAL_POSITION# COLUMN_NAME ASC_OR_DESC CARDINALITY# PAGES# FILTER_CONDITION");
        for (var row : connection.select(INDEXES, asked, table, unique ? 1L : 0L)) {
            if (row[12] instanceof String sql) {
                for (var token : Token.split(sql)) {
                    if (token.is("WHERE")) row[12] = sql.substring(token.end()).strip();
                }
            }
            listing.add(row);
        }
        return listing.open();
    }
}
