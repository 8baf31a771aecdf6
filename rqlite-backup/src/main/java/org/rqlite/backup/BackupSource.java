// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.rqlite.api.BackupSink;
import org.rqlite.api.storage.ResumingStream;
import org.rqlite.api.storage.Storage;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.storage.StorageSettings;

/// A backup that a person names: by a path, a URL, or a file of settings.
///
/// @param kinds of storage, by type
public record BackupSource(Map<String, StorageProvider> kinds) {
    private static final int SILENCE_MILLIS_MAX = 60_000;

    /// Reads the backup that a restore with these settings would take.
    Download.Done ofSettings(Path file, BackupSink sink) throws IOException {
        return read(SettingsFile.read(file, SettingsFile.Use.VERIFY, kinds).catalog(), sink);
    }

    /// Reads the backup at a path or URL.
    Download.Done at(String place, BackupSink sink) throws IOException {
        if (place.matches("https?://.*")) return ofWeb(place).unpack(sink);
        var url = place.contains("://") ? place : "file://" + Path.of(place).toAbsolutePath();
        for (var kind : kinds.values()) {
            var settings = kind.settingsOf(url);
            if (settings.isPresent()) return read(new Catalog(kind.open(new OfUrl(settings.get())), false), sink);
        }
        throw new IOException(
                "no storage type supports this URL, this installation has " + new TreeSet<>(kinds.keySet())
                        + ": give a path, s3://BUCKET/KEY, gs://BUCKET/NAME or https://HOST/PATH");
    }

    private static Download.Done read(Catalog catalog, BackupSink sink) throws IOException {
        try (catalog) {
            return catalog.open().unpack(sink);
        } catch (IOException e) {
            throw new IOException(catalog.location() + ": " + StorageCall.reason(e), e);
        }
    }

    // user, password and query may be secrets
    private static Download ofWeb(String place) throws IOException {
        try {
            var url = new URI(place);
            var shown = place.replaceFirst("//[^/]*@", "//").replaceFirst("[?#].*", "");
            var sum = Optional.<String>empty();
            var sumMillis = 0L;
            if (url.getQuery() == null) { // a signed URL is good for one object
                var beside = connect(new URI(place + Storage.SUM_SUFFIX));
                if (beside.getResponseCode() == HttpURLConnection.HTTP_OK) sum = Sha256.read(beside.getInputStream());
                sumMillis = beside.getLastModified();
                beside.disconnect();
            }
            var answer = connect(url);
            if (answer.getResponseCode() != HttpURLConnection.HTTP_OK)
                throw new IOException(shown + " answers with status " + answer.getResponseCode());
            var binding = answer.getLastModified() <= sumMillis;
            return new Download(shown, resuming(url, answer), sum.map(text -> new Download.Sum(text, binding)));
        } catch (URISyntaxException e) {
            throw new IOException("the URL is malformed: " + e.getReason());
        }
    }

    // only a strong ETag tells that two answers are of the same bytes (RFC 9110, 8.8.1)
    private static InputStream resuming(URI url, HttpURLConnection first) throws IOException {
        var tag = first.getHeaderField("ETag");
        if (tag == null || tag.startsWith("W/")) return first.getInputStream();
        return new ResumingStream(first.getInputStream(), first.getContentLengthLong(), offset -> {
            var answer = connect(url);
            answer.setRequestProperty("Range", "bytes=" + offset + "-");
            var body = answer.getInputStream();
            var range = Optional.ofNullable(answer.getHeaderField("Content-Range"));
            if (tag.equals(answer.getHeaderField("ETag"))) return Optional.of(ResumingStream.at(body, range, offset));
            answer.disconnect();
            return Optional.empty();
        });
    }

    private static HttpURLConnection connect(URI url) throws IOException {
        var connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setConnectTimeout(SILENCE_MILLIS_MAX);
        connection.setReadTimeout(SILENCE_MILLIS_MAX);
        if (url.getUserInfo() != null) {
            connection.setRequestProperty(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(url.getUserInfo().getBytes(UTF_8)));
        }
        return connection;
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
