// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.rqlite.api.storage.ResumingStream;
import org.rqlite.api.storage.Storage;
import org.rqlite.disco.config.JsonDocument;

/// The objects of a bucket whose names begin as the backup's does, up to its last slash.
///
/// @param client sends the requests
/// @param bucket exists
/// @param path whole name of the backup
record GcsStorage(GcsClient client, String bucket, String path) implements Storage {
    private static final String SUM = "rqlite-sha256";
    private static final int PART_BYTES = 8 << 20; // a multiple of 256 KB, as the service wants it
    private static final int STALLS_MAX = 4;
    private static final int INCOMPLETE = 308;
    private static final int NOT_FOUND = 404;

    @Override
    public String name() {
        return path.substring(folder().length());
    }

    @Override
    public String location(String name) {
        return "gs://" + bucket + "/" + folder() + name;
    }

    /// A resumable upload: the service makes the object once it has all bytes, and only if they have the CRC.
    @Override
    public void put(String name, Copy copy) throws IOException {
        var facts = "{\"name\":%s,\"crc32c\":\"%s\",\"metadata\":{\"rqlite-auto-backup-id\":\"%s\",\"%s\":\"%s\"}}"
                .formatted(JsonDocument.quoted(folder() + name), crc(copy.file()), copy.index(), SUM, copy.sha256());
        var begin = client.request("/upload" + objects() + "?uploadType=resumable")
                .header("Content-Type", "application/json; charset=UTF-8")
                .post(facts);
        var session = done(begin, Set.of())
                .header("Location")
                .orElseThrow(() -> new IOException("the service did not start the upload: check the endpoint"));
        try (var file = new RandomAccessFile(copy.file().toFile(), "r")) {
            sendParts(file, URI.create(session));
        }
    }

    private void sendParts(RandomAccessFile file, URI session) throws IOException {
        var size = file.length();
        var part = new byte[(int) Math.min(PART_BYTES, size)];
        var at = 0L;
        for (var stalls = 0; stalls < STALLS_MAX && at < size; ) {
            var length = (int) Math.min(part.length, size - at);
            file.seek(at);
            file.readFully(part, 0, length);
            var request = new GcsRequest(session)
                    .header("Content-Range", "bytes " + at + "-" + (at + length - 1) + "/" + size)
                    .put(part, length);
            var answer = done(request, Set.of(INCOMPLETE));
            if (answer.status() != INCOMPLETE) return;
            // it may have kept less than it was sent
            long kept = answer.header("Range")
                    .map(range -> Long.parseLong(range.substring(range.indexOf('-') + 1)) + 1)
                    .orElse(0L);
            if (kept <= at) stalls++;
            at = kept;
        }
        throw new IOException("the upload is making no progress, at byte " + at + " of " + size);
    }

    private static String crc(Path file) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            var sum = ByteBuffer.allocate(Integer.BYTES)
                    .putInt((int) in.getChecksum().getValue());
            return Base64.getEncoder().encodeToString(sum.array());
        }
    }

    @Override
    public void putText(String name, String text) throws IOException {
        var request = client.request("/upload" + objects() + "?uploadType=media&name=" + encoded(folder() + name));
        done(request.header("Content-Type", "text/plain").post(text), Set.of());
    }

    @Override
    public Optional<Stored> find(String name) throws IOException {
        var facts = facts(name);
        if (facts.isEmpty()) return Optional.empty();
        return Optional.of(new Stored(
                Instant.parse(GcsClient.required(facts.get(), "timeCreated")),
                facts.get().text("metadata", SUM)));
    }

    @Override
    public Optional<Content> get(String name) throws IOException {
        var facts = facts(name);
        if (facts.isEmpty()) return Optional.empty();
        // the bytes that the sum is of, whatever is uploaded meanwhile
        var query = "?alt=media&generation=" + encoded(GcsClient.required(facts.get(), "generation"));
        var answer = client.send(client.request(object(name) + query), Set.of(NOT_FOUND));
        if (answer.status() == NOT_FOUND) {
            answer.body().close();
            throw new IOException("the object was replaced while it was being read: try again");
        }
        var size = answer.connection().getContentLengthLong();
        var bytes = new ResumingStream(answer.body(), size, offset -> rest(object(name) + query, offset));
        return Optional.of(new Content(bytes, facts.get().text("metadata", SUM)));
    }

    /// @param generation path and query of one generation of an object
    private Optional<InputStream> rest(String generation, long offset) throws IOException {
        var answer =
                client.send(client.request(generation).header("Range", "bytes=" + offset + "-"), Set.of(NOT_FOUND));
        if (answer.status() != NOT_FOUND)
            return Optional.of(ResumingStream.at(answer.body(), answer.header("Content-Range"), offset));
        answer.body().close();
        return Optional.empty();
    }

    private Optional<JsonDocument> facts(String name) throws IOException {
        var answer = client.send(client.request(object(name)), Set.of(NOT_FOUND));
        try (var body = answer.body()) {
            return answer.status() == NOT_FOUND ? Optional.empty() : Optional.of(GcsClient.json(body));
        }
    }

    @Override
    public void list(Consumer<String> names) throws IOException {
        var first = objects() + "?delimiter=%2F&fields=nextPageToken,items(name)&prefix=" + encoded(folder());
        for (var next = Optional.of(first); next.isPresent(); ) {
            var page = GcsClient.json(
                    client.send(client.request(next.get()), Set.of()).body());
            for (var item : page.values("items"))
                item.text("name").ifPresent(name -> names.accept(name.substring(folder().length())));
            next = page.text("nextPageToken").map(token -> first + "&pageToken=" + encoded(token));
        }
    }

    @Override
    public void delete(String name) throws IOException {
        done(client.request(object(name)).delete(), Set.of(NOT_FOUND));
    }

    @Override
    public void close() {} // the JDK closes idle connections by itself

    /// For an answer whose body says nothing of use.
    private GcsRequest.Answer done(GcsRequest request, Set<Integer> expected) throws IOException {
        var answer = client.send(request, expected);
        answer.body().close();
        return answer;
    }

    private String folder() {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private String objects() {
        return "/storage/v1/b/" + encoded(bucket) + "/o";
    }

    private String object(String name) {
        return objects() + "/" + encoded(folder() + name);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
