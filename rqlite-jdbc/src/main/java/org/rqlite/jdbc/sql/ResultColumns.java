// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.transport.Column;

/// The columns of a result. Their types follow the current row, because in SQLite a type belongs to a value.
final class ResultColumns implements ResultSetMetaData, Unwrapped {
    private static final Set<Integer> SIGNED = Set.of(
            Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.REAL,
            Types.FLOAT,
            Types.DOUBLE,
            Types.DECIMAL,
            Types.NUMERIC);

    private final List<Column> columns;
    private final @Nullable RqliteResultSet result;

    /// Without a result, only the declared types count.
    ResultColumns(List<Column> columns, @Nullable RqliteResultSet result) {
        this.columns = columns;
        this.result = result;
    }

    private Column at(int column) throws SQLException {
        return columns.get(Errors.index("column", column, columns.size()));
    }

    private DeclaredType type(int column) throws SQLException {
        return DeclaredType.parse(at(column).declaredType());
    }

    private @Nullable Object sample(int column) throws SQLException {
        int index = Errors.index("column", column, columns.size());
        return result == null ? null : result.sample(index);
    }

    /// An answer that is the same for every column that exists.
    private <T> T always(int column, T answer) throws SQLException {
        Errors.index("column", column, columns.size());
        return answer;
    }

    @Override
    public int getColumnCount() {
        return columns.size();
    }

    @Override
    public String getColumnLabel(int column) throws SQLException {
        return at(column).name();
    }

    @Override
    public String getColumnName(int column) throws SQLException {
        return at(column).name();
    }

    @Override
    public String getTableName(int column) throws SQLException {
        return at(column).table();
    }

    @Override
    public int getColumnType(int column) throws SQLException {
        return type(column).code(sample(column));
    }

    @Override
    public String getColumnTypeName(int column) throws SQLException {
        return type(column).name(sample(column));
    }

    @Override
    public String getColumnClassName(int column) throws SQLException {
        Object value = sample(column);
        return value == null
                ? Object.class.getName()
                : Values.object(value).getClass().getName();
    }

    @Override
    public int getPrecision(int column) throws SQLException {
        return type(column).precision();
    }

    @Override
    public int getScale(int column) throws SQLException {
        return type(column).scale();
    }

    @Override
    public boolean isSigned(int column) throws SQLException {
        return SIGNED.contains(getColumnType(column));
    }

    @Override
    public String getSchemaName(int column) throws SQLException {
        return always(column, "");
    }

    @Override
    public String getCatalogName(int column) throws SQLException {
        return always(column, "");
    }

    @Override
    public int getColumnDisplaySize(int column) throws SQLException {
        return always(column, Integer.MAX_VALUE);
    }

    @Override
    public int isNullable(int column) throws SQLException {
        return always(column, columnNullableUnknown);
    }

    @Override
    public boolean isAutoIncrement(int column) throws SQLException {
        return always(column, false);
    }

    @Override
    public boolean isCaseSensitive(int column) throws SQLException {
        return always(column, true);
    }

    @Override
    public boolean isSearchable(int column) throws SQLException {
        return always(column, true);
    }

    @Override
    public boolean isCurrency(int column) throws SQLException {
        return always(column, false);
    }

    @Override
    public boolean isReadOnly(int column) throws SQLException {
        return always(column, false);
    }

    @Override
    public boolean isWritable(int column) throws SQLException {
        return always(column, true);
    }

    @Override
    public boolean isDefinitelyWritable(int column) throws SQLException {
        return always(column, false);
    }
}
