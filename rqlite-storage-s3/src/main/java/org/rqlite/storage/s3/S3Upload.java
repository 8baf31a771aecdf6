// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// One object on its way into a bucket. The service checks each part, and shows the object only once it is whole.
///
/// @param client tries each request again, with back-off
/// @param bucket exists
/// @param key of the object
/// @param metadata stored with it
record S3Upload(S3Client client, String bucket, String key, Map<String, String> metadata) {
    private static final System.Logger LOG = System.getLogger(S3Upload.class.getName());
    private static final int PART_BYTES = 8 << 20;
    private static final int PARTS_MAX = 10_000; // of the protocol

    void send(byte[] bytes) {
        client.putObject(
                request -> request.bucket(bucket).key(key).metadata(metadata).contentMD5(md5(bytes, bytes.length)),
                body(bytes, bytes.length));
    }

    void send(Path file) throws IOException {
        if (Files.size(file) <= PART_BYTES) {
            send(Files.readAllBytes(file));
            return;
        }
        abortEarlier();
        var id = client.createMultipartUpload(
                        request -> request.bucket(bucket).key(key).metadata(metadata))
                .uploadId();
        try {
            var parts = sendParts(file, id);
            client.completeMultipartUpload(
                    request -> request.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(parts)));
        } catch (IOException | RuntimeException e) {
            var interrupted = Thread.interrupted(); // or the client would send nothing more
            abort(id);
            if (interrupted) Thread.currentThread().interrupt();
            throw e;
        }
    }

    private List<CompletedPart> sendParts(Path file, String id) throws IOException {
        var part = new byte[Math.toIntExact(Math.max(PART_BYTES, Math.ceilDiv(Files.size(file), PARTS_MAX)))];
        var sent = new ArrayList<CompletedPart>();
        try (var in = Files.newInputStream(file)) {
            while (true) {
                var length = in.readNBytes(part, 0, part.length);
                if (length == 0) return sent;
                var number = sent.size() + 1;
                var answer = client.uploadPart(
                        request -> request.bucket(bucket)
                                .key(key)
                                .uploadId(id)
                                .partNumber(number)
                                .contentMD5(md5(part, length)),
                        body(part, length));
                sent.add(CompletedPart.builder()
                        .partNumber(number)
                        .eTag(answer.eTag())
                        .build());
            }
        }
    }

    /// The parts of a leader that was killed are paid for until somebody ends its upload.
    private void abortEarlier() {
        try {
            for (var upload : client.listMultipartUploads(
                            request -> request.bucket(bucket).prefix(key))
                    .uploads()) {
                if (upload.key().equals(key)) abort(upload.uploadId());
            }
        } catch (SdkException e) {
            LOG.log(Level.DEBUG, "unfinished uploads cannot be listed", e); // a backup needs no such permission
        }
    }

    private void abort(String id) {
        try {
            client.abortMultipartUpload(
                    request -> request.bucket(bucket).key(key).uploadId(id));
        } catch (SdkException e) {
            LOG.log(Level.WARNING, "parts of an unfinished upload of " + key + " may be left: " + e.getMessage());
        }
    }

    private static RequestBody body(byte[] bytes, int length) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream");
    }

    private static String md5(byte[] bytes, int length) {
        try {
            var digest = MessageDigest.getInstance("MD5");
            digest.update(bytes, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
