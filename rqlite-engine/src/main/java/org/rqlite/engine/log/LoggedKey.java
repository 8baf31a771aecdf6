// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Request;

/// An [IdempotencyKey] as the log carries it.
///
/// @param name 128 bits of the SHA-256 of its user and name
/// @param number of the write
/// @param since an index that the client knew before it first sent the write
/// @param hash of what the write does, to notice a key that is used for another
public record LoggedKey(UUID name, long number, long since, long hash) {
    /// The key of a write with this hash.
    public static LoggedKey of(IdempotencyKey key, long hash) {
        // a name holds no colon
        var digest = ByteBuffer.wrap(sha256().digest((key.name() + ':' + key.user()).getBytes(StandardCharsets.UTF_8)));
        return new LoggedKey(new UUID(digest.getLong(), digest.getLong()), key.number(), key.since(), hash);
    }

    /// The key of a request. The hash leaves out what may differ between attempts: timeouts and the read level.
    public static LoggedKey of(IdempotencyKey key, Request request) {
        if (key.isOfNode()) return of(key, 0);
        var digest = sha256();
        var out = new ByteWriter(256);
        out.put(RequestCodec.kindTag(request.kind()));
        out.putFlag(request.transaction());
        out.putFlag(request.exact().isPresent());
        request.exact().ifPresent(exact -> RequestCodec.put(out, exact));
        request.call().ifPresent(call -> out.putText(call.id()));
        for (var statement : request.statements()) {
            StatementCodec.putAll(out, List.of(statement));
            digest.update(out.take());
        }
        return of(key, ByteBuffer.wrap(digest.digest(out.take())).getLong());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /// Writes its bytes.
    public void put(ByteWriter out) {
        out.putUuid(name);
        out.putVar(number);
        out.putVar(since);
        out.putLong(hash);
    }

    /// Reads what [#put] has written.
    public static LoggedKey get(ByteReader in) {
        return new LoggedKey(in.getUuid(), in.getVar(), in.getVar(), in.getLong());
    }
}
