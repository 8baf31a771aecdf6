// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.transaction;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Changes;
import org.rqlite.api.Column;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Row;
import org.rqlite.api.StatementResult;
import org.rqlite.engine.sqlite.ResultCodes;
import org.rqlite.store.request.Results;

/// Hashes the result of one statement as its client is told it, and no more: the rowid only if it was asked for. One
/// thread at a time.
final class Digest implements ResultSink {
    private static final int BYTES = 16;
    private static final int VALUE_OVERHEAD = 32;
    private static final int READ_ONLY = 8; // depends on the permissions of the client, not on the database

    private final MessageDigest sha256;
    private final ByteBuffer number = ByteBuffer.allocate(1 + Long.BYTES);
    private final boolean tellsRowid;
    private final @Nullable ResultSink client;
    private long size;
    private String text = "";
    private StatementResult.@Nullable Failed failure;
    private OptionalLong rowid = OptionalLong.empty();

    /// @param client is told the result with its digest; null for nobody
    Digest(boolean tellsRowid, @Nullable ResultSink client) {
        this.tellsRowid = tellsRowid;
        this.client = client;
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /// Takes a result that is in memory.
    Digest of(StatementResult result) {
        Results.handOver(List.of(result), false, this);
        return this;
    }

    /// Notes the last rowid that the statement has set, even if it then failed.
    Digest leaving(OptionalLong last) {
        rowid = last;
        return this;
    }

    /// 32 hexadecimal digits; empty if the statement has failed by accident, and so is no part of its transaction.
    String text() {
        return text;
    }

    /// The bytes that the result takes in memory, roughly.
    long size() {
        return size;
    }

    StatementResult.@Nullable Failed failure() {
        return failure;
    }

    /// The rowid of the last row that the statement has inserted, whether it was told or not.
    OptionalLong rowid() {
        return rowid;
    }

    @Override
    public void executed(long lastInsertId, long rowsAffected, long elapsedNanos) {
        throw new IllegalStateException("no result of the exact form");
    }

    @Override
    public void failed(int code, String message) {
        failure = new StatementResult.Failed(code, message);
        if (ResultCodes.isDeterministic(code) && code != READ_ONLY) {
            add('e', code);
            add('m', message.getBytes(StandardCharsets.UTF_8));
            end();
        }
        if (client != null) client.failed(code, message);
    }

    @Override
    public void columns(List<Column> columns) {
        for (var column : columns) {
            add(
                    'c',
                    (column.name() + '\0' + column.declaredType() + '\0' + column.table())
                            .getBytes(StandardCharsets.UTF_8));
        }
        if (client != null) client.columns(columns);
    }

    @Override
    public void row(Row row) {
        for (var i = 0; i < row.size(); i++) {
            switch (row.kind(i)) {
                case NULL -> add('n', 0);
                case INTEGER -> add('i', row.integer(i));
                case REAL -> add('r', Double.doubleToLongBits(row.real(i)));
                case TEXT -> add('t', row.bytes(i));
                case BLOB -> add('b', row.bytes(i));
            }
        }
        if (client != null) client.row(row);
    }

    @Override
    public void changed(Changes changes) {

        var told = tellsRowid ? changes : new Changes(changes.rowsAffected(), OptionalLong.empty());
        add('a', told.rowsAffected());
        told.rowid().ifPresent(id -> add('d', id));
        if (client != null) client.changed(told);
    }

    @Override
    public void rowsEnd(long elapsedNanos) {
        end();
        if (client != null) client.rowsEnd(elapsedNanos);
    }

    private void end() {
        text = HexFormat.of().formatHex(sha256.digest(), 0, BYTES);
        if (client != null) client.digest(text);
    }

    private void add(char tag, long value) {
        sha256.update(number.put(0, (byte) tag).putLong(1, value).array());
        size += VALUE_OVERHEAD;
    }

    private void add(char tag, byte[] bytes) {
        add(tag, bytes.length);
        sha256.update(bytes);
        size += bytes.length;
    }
}
