// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.BackupSink;
import org.rqlite.api.net.Web;
import org.rqlite.api.storage.ResumingStream;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.storage.StorageSettings;

/// A backup that a person names: by a path, a URL, or a file of settings.
///
/// @param kinds of storage, by type
public record BackupSource(Map<String, StorageProvider> kinds) {
    private static final String WEB = "https?://.*";
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int REDIRECTS_MAX = 10;

    /// Reads a backup.
    Download.Done read(BackupPlace place, BackupSink sink) throws IOException {
        if (place instanceof BackupPlace.Address(var text) && text.matches(WEB))
            return ofWeb(text).unpack(sink);
        var name = place instanceof BackupPlace.Configured configured ? configured.name() : Optional.<String>empty();
        if (name.filter(given -> given.contains("/")).isPresent())
            throw new IOException("with -config, give a name as rqlited backup list prints it, not a path");
        return with(place, catalog -> (name.isPresent() ? catalog.open(name.get()) : catalog.open()).unpack(sink));
    }

    /// Describes the backups in a storage, one a line, the oldest first.
    ///
    /// @throws BackupException if there are none, or the storage does not tell
    public List<String> list(BackupPlace place, Duration timeout) {
        return call(timeout, () -> with(place, Catalog::listing));
    }

    /// Lets a cluster whose restore failed replace and delete the backups in a storage.
    ///
    /// @return where they are
    /// @throws BackupException if the storage refuses
    public String resume(BackupPlace place, UUID cluster, Duration timeout) {
        return call(
                timeout,
                () -> with(place, catalog -> {
                    catalog.handTo(cluster);
                    return catalog.location();
                }));
    }

    private static <T> T call(Duration timeout, Callable<T> work) {
        try {
            return StorageCall.within(timeout).run(work);
        } catch (IOException e) {
            throw new BackupException(StorageCall.reason(e));
        }
    }

    private interface Use<T> {
        T of(Catalog catalog) throws IOException;
    }

    private <T> T with(BackupPlace place, Use<T> use) throws IOException {
        var catalog = switch (place) {
            case BackupPlace.Configured configured ->
                SettingsFile.read(configured.settings(), SettingsFile.Use.VERIFY, kinds)
                        .catalog();
            case BackupPlace.Address(var text) -> at(text);
        };
        try (catalog) {
            return use.of(catalog);
        } catch (IOException e) {
            throw new IOException(catalog.location() + ": " + StorageCall.reason(e), e);
        }
    }

    private Catalog at(String place) throws IOException {
        if (place.matches(WEB)) throw new IOException("a web server does not list its backups: give -config");
        if (!place.contains("://") && Files.isDirectory(Path.of(place)))
            throw new IOException(place + " is a directory: add the name of the backup, with or without its timestamp");
        var url = place.contains("://") ? place : "file://" + Path.of(place).toAbsolutePath();
        for (var kind : kinds.values()) {
            var settings = kind.settingsOf(url);
            if (settings.isPresent()) return new Catalog(kind.open(new OfUrl(settings.get())), false);
        }
        throw new IOException(
                "no storage type supports this URL, this installation has " + new TreeSet<>(kinds.keySet())
                        + ": give a path, s3://BUCKET/KEY, gs://BUCKET/NAME or https://HOST/PATH");
    }

    // user, password and query may be secrets
    private static Download ofWeb(String place) throws IOException {
        try {
            var url = new URI(place);
            var web = new Web(System.getenv(), "");
            var shown = place.replaceFirst("//[^/]*@", "//").replaceFirst("[?#].*", "");
            var sum = Optional.<String>empty();
            var sumMillis = 0L;
            if (url.getQuery() == null) { // a signed URL is good for one object
                var beside = get(web, new URI(place + Storage.SUM_SUFFIX), 0);
                if (beside.getResponseCode() == HttpURLConnection.HTTP_OK) sum = Sha256.read(beside.getInputStream());
                sumMillis = beside.getLastModified();
                beside.disconnect();
            }
            var answer = get(web, url, 0);
            if (answer.getResponseCode() != HttpURLConnection.HTTP_OK)
                throw new IOException(shown + " answers with status " + answer.getResponseCode());
            var binding = answer.getLastModified() <= sumMillis;
            return new Download(shown, resuming(web, url, answer), sum.map(text -> new Download.Sum(text, binding)));
        } catch (URISyntaxException e) {
            throw new IOException("the URL is malformed: " + e.getReason());
        }
    }

    // only a strong ETag tells that two answers are of the same bytes (RFC 9110, 8.8.1)
    private static InputStream resuming(Web web, URI url, HttpURLConnection first) throws IOException {
        var tag = first.getHeaderField("ETag");
        if (tag == null || tag.startsWith("W/")) return first.getInputStream();
        return new ResumingStream(first.getInputStream(), first.getContentLengthLong(), offset -> {
            var answer = get(web, url, offset);
            var body = answer.getInputStream();
            var range = Optional.ofNullable(answer.getHeaderField("Content-Range"));
            if (tag.equals(answer.getHeaderField("ETag"))) return Optional.of(ResumingStream.at(body, range, offset));
            answer.disconnect();
            return Optional.empty();
        });
    }

    /// Follows redirects, each by the proxy for its own host, and none from HTTPS to HTTP.
    private static HttpURLConnection get(Web web, URI first, long offset) throws IOException {
        var url = first;
        for (var redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            var connection = web.open(url);
            var user = connection.getURL().getUserInfo();
            if (user != null) {
                var login = URLDecoder.decode(user.replace("+", "%2B"), UTF_8).getBytes(UTF_8);
                connection.setRequestProperty(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
            }
            if (offset > 0) connection.setRequestProperty("Range", "bytes=" + offset + "-");
            if (!REDIRECTS.contains(connection.getResponseCode())) return connection;
            var location = connection.getHeaderField("Location");
            connection.disconnect();
            url = redirected(url, location);
        }
        throw new IOException("the server redirects more than " + REDIRECTS_MAX + " times");
    }

    private static URI redirected(URI from, @Nullable String location) throws IOException {
        if (location == null) throw new IOException("the server redirects, but does not say where");
        try {
            var to = from.resolve(new URI(location));
            if ("https".equalsIgnoreCase(from.getScheme()) && !"https".equalsIgnoreCase(to.getScheme()))
                throw new IOException("the server redirects from HTTPS to an address without TLS");
            // the user and the password go along to the same server only
            var server = String.valueOf(from.getRawAuthority()).replaceFirst(".*@", "");
            if (!server.equals(to.getRawAuthority()) || !from.getScheme().equals(to.getScheme())) return to;
            return new URI(
                    to.toString().replaceFirst("//[^/?#]*", Matcher.quoteReplacement("//" + from.getRawAuthority())));
        } catch (URISyntaxException e) {
            throw new IOException("the server redirects to a malformed URL: " + e.getReason());
        }
    }

    private record OfUrl(Map<String, String> values) implements StorageSettings {
        @Override
        public Optional<String> text(String key) {
            return Optional.ofNullable(values.get(key)).filter(value -> !value.isEmpty());
        }

        @Override
        public boolean toggle(String key) {
            return "true".equals(values.get(key));
        }

        @Override
        public void fault(String key, String text) {
            throw new BackupException(key + " " + text);
        }
    }
}
