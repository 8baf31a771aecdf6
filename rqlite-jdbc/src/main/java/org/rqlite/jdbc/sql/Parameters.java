// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.sql;

import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.sql.Types;

/// The parameters of a statement. Each takes any value, so all are described as texts, to which anything converts.
record Parameters(int count) implements ParameterMetaData, Unwrapped {
    private <T> T always(int parameter, T answer) throws SQLException {
        Errors.index("parameter", parameter, count);
        return answer;
    }

    @Override
    public int getParameterCount() {
        return count;
    }

    @Override
    public int isNullable(int parameter) throws SQLException {
        return always(parameter, parameterNullable);
    }

    @Override
    public boolean isSigned(int parameter) throws SQLException {
        return always(parameter, true);
    }

    @Override
    public int getPrecision(int parameter) throws SQLException {
        return always(parameter, 0);
    }

    @Override
    public int getScale(int parameter) throws SQLException {
        return always(parameter, 0);
    }

    @Override
    public int getParameterType(int parameter) throws SQLException {
        return always(parameter, Types.VARCHAR);
    }

    @Override
    public String getParameterTypeName(int parameter) throws SQLException {
        return always(parameter, "VARCHAR");
    }

    @Override
    public String getParameterClassName(int parameter) throws SQLException {
        return always(parameter, String.class.getName());
    }

    @Override
    public int getParameterMode(int parameter) throws SQLException {
        return always(parameter, parameterModeIn);
    }
}
