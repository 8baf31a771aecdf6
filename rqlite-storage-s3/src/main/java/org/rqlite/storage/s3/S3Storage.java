// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.storage.ResumingStream;
import org.rqlite.api.storage.Storage;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/// The objects of a bucket whose keys begin as the backup's does, up to its last slash.
final class S3Storage implements Storage {
    private static final String INDEX = "x-rqlite-auto-backup-id"; // rqlite's
    private static final String SUM = "x-rqlite-sha256";
    private static final Set<Integer> GONE = Set.of(404, 412, 416); // deleted, replaced, replaced by a shorter one

    private final S3Config config;
    private final ReentrantLock making = new ReentrantLock();
    private volatile @Nullable S3Client client; // made at the first use: a node that never leads does not pay for it

    S3Storage(S3Config config) {
        this.config = config;
    }

    @Override
    public String name() {
        return config.path().substring(config.folder().length());
    }

    @Override
    public String location(String name) {
        return config.otherService().map(url -> url + "/").orElse("s3://") + config.bucket() + "/" + key(name);
    }

    @Override
    public void put(String name, Copy copy) throws IOException {
        try {
            var metadata = Map.of(INDEX, Long.toString(copy.index()), SUM, copy.sha256());
            new S3Upload(client(), config.bucket(), key(name), metadata).send(copy.file());
        } catch (SdkException e) {
            throw failure(e);
        }
    }

    @Override
    public void putText(String name, String text) throws IOException {
        try {
            new S3Upload(client(), config.bucket(), key(name), Map.of()).send(text.getBytes(UTF_8));
        } catch (SdkException e) {
            throw failure(e);
        }
    }

    @Override
    public Optional<Stored> find(String name) throws IOException {
        try {
            var head = client().headObject(
                            request -> request.bucket(config.bucket()).key(key(name)));
            return Optional.of(new Stored(head.lastModified(), sum(head.metadata())));
        } catch (NoSuchKeyException _) {
            return Optional.empty();
        } catch (SdkException e) {
            throw failure(e);
        }
    }

    @Override
    public Optional<Content> get(String name) throws IOException {
        try {
            var body = client().getObject(
                            request -> request.bucket(config.bucket()).key(key(name)));
            var head = body.response();
            var size = Objects.requireNonNullElse(head.contentLength(), -1L);
            var bytes = head.eTag() == null
                    ? body
                    : new ResumingStream(body, size, offset -> rest(name, head.eTag(), offset));
            return Optional.of(new Content(bytes, sum(head.metadata())));
        } catch (NoSuchKeyException _) {
            return Optional.empty();
        } catch (SdkException e) {
            throw failure(e);
        }
    }

    // by the ETag, because a version ID needs a permission of its own
    private Optional<InputStream> rest(String name, String tag, long offset) throws IOException {
        try {
            var body = client().getObject(request ->
                    request.bucket(config.bucket()).key(key(name)).ifMatch(tag).range("bytes=" + offset + "-"));
            if (tag.equals(body.response().eTag()))
                return Optional.of(ResumingStream.at(
                        body, Optional.ofNullable(body.response().contentRange()), offset));
            body.abort(); // this service ignores the condition
            return Optional.empty();
        } catch (SdkException e) {
            if (e instanceof AwsServiceException refused && GONE.contains(refused.statusCode()))
                return Optional.empty();
            throw failure(e);
        }
    }

    // they travel as headers, whose case a proxy may change
    private static Optional<String> sum(Map<String, String> metadata) {
        return metadata.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(SUM))
                .map(Map.Entry::getValue)
                .findAny();
    }

    /// Amazon keeps a slash at the beginning of a key. MinIO drops it from a key, but not from the prefix of a list.
    @Override
    public void list(Consumer<String> names) throws IOException {
        var folder = config.folder();
        try {
            if (!folder.startsWith("/") || !dropsSlashes()) names(folder).forEach(names);
            else names(folder.replaceFirst("^/+", "")).forEach(names);
        } catch (SdkException e) {
            throw failure(e);
        }
    }

    /// Whether the folder is listed without its first slashes. Elsewhere that is another folder, whose objects are not
    /// found in this one.
    private boolean dropsSlashes() throws IOException {
        try {
            if (names(config.folder()).findAny().isPresent()) return false;
        } catch (AwsServiceException e) {
            if (e.statusCode() != 400) throw e;
            return true; // MinIO refuses two slashes in a prefix
        }
        var any = names(config.folder().replaceFirst("^/+", "")).findFirst();
        return any.isPresent() && find(any.get()).isPresent();
    }

    private Stream<String> names(String prefix) {
        var pages = client().listObjectsV2Paginator(request ->
                request.bucket(config.bucket()).prefix(prefix).delimiter("/"));
        return pages.contents().stream()
                .map(object -> object.key().substring(object.key().lastIndexOf('/') + 1))
                .filter(name -> !name.isEmpty()); // consoles make an object for the folder itself
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            client().deleteObject(request -> request.bucket(config.bucket()).key(key(name)));
        } catch (NoSuchKeyException _) { // some services mind
        } catch (SdkException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        var made = client;
        if (made != null) made.close();
    }

    private String key(String name) {
        return config.folder() + name;
    }

    private S3Client client() {
        making.lock();
        try {
            var made = client;
            if (made == null) made = config.client();
            client = made;
            return made;
        } finally {
            making.unlock();
        }
    }

    private IOException failure(SdkException failed) {
        if (failed instanceof AwsServiceException refused) {
            var details = refused.awsErrorDetails();
            var said = details == null || details.errorCode() == null
                    ? ""
                    : " " + details.errorCode() + ", " + details.errorMessage();
            return new IOException("status " + refused.statusCode() + said + cure(refused.statusCode()), failed);
        }
        var message = String.valueOf(failed.getMessage());
        if (message.startsWith("Unable to load region"))
            return new IOException("no region is known: give sub.region, or set AWS_REGION", failed);
        if (message.startsWith("Unable to load credentials")) {
            // behind the list of all places stands why each of them gave none
            return new IOException(
                    "no credentials: give sub.access_key_id and sub.secret_access_key, or fix one of these: "
                            + message.substring(message.indexOf(" : ") + 1).replaceFirst("^: ", ""),
                    failed);
        }
        return new IOException(message + ": check the endpoint, force_path_style and the network", failed);
    }

    private String cure(int status) {
        if (status == 400
                && config.endpoint().filter(url -> url.getHost() == null).isPresent())
            return ": MinIO refuses a host name with an underscore, so give it an alias without one; or check region";
        return switch (status) {
            case 301, 307, 400 -> ": check region, endpoint and force_path_style";
            case 401, 403 -> ": check the credentials, their permissions and this machine's clock";
            case 404 -> ": create the bucket, or check its name";
            case 407 -> ": check the user and the password in the variable of the proxy";
            default -> "";
        };
    }
}
