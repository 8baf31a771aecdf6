// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.io.IOException;
import java.io.ObjectInputFilter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.Security;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/// What a JVM holds or has set, one line for each thing.
final class Traces {
    private static final Pattern IGNORED = Pattern.compile(String.join(
            "|",
            // the JDK's own
            "thread (ForkJoinPool|VirtualThread-unblocker|(Master|Read|Write)-?Poller|process reaper).*",
            "descriptor \\d+ (.*\\.jar|/dev/u?random|/proc/.*|/sys/.*)",
            "property (user\\.timezone|jdk\\.).*",
            // Ratis's timers serve all nodes of a JVM and never end; there are at most eight
            "thread timer[0-7] .*"));

    private Traces() {}

    static Set<String> now() {
        var lines = new TreeSet<String>();
        Thread.getAllStackTraces()
                .keySet()
                .forEach(one -> lines.add("thread " + one.getName() + " #" + one.threadId()));
        System.getProperties().forEach((name, value) -> lines.add("property " + name + "=" + value));
        for (var name : List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl"))
            lines.add("security " + name + "=" + Security.getProperty(name));
        lines.add("providers " + List.of(Security.getProviders()));
        lines.add("handler " + Thread.getDefaultUncaughtExceptionHandler());
        lines.add("serial filter " + ObjectInputFilter.Config.getSerialFilter());
        ManagementFactory.getPlatformMBeanServer().queryNames(null, null).forEach(name -> lines.add("bean " + name));
        try {
            lines.addAll(descriptors());
            lines.add("temporary files " + temporaryFiles());
            lines.add("logging " + logging());
            hooks().forEach(hook -> lines.add("hook " + hook));
        } catch (IOException | SQLException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        lines.removeIf(IGNORED.asMatchPredicate());
        return lines;
    }

    /// What has come or gone since then.
    static List<String> since(Set<String> before) {
        var now = now();
        var changes = new ArrayList<String>();
        now.stream().filter(line -> !before.contains(line)).forEach(line -> changes.add("+ " + line));
        before.stream().filter(line -> !now.contains(line)).forEach(line -> changes.add("- " + line));
        return changes;
    }

    private static List<String> descriptors() throws IOException {
        var lines = new ArrayList<String>();
        var folder = Path.of("/proc/self/fd");
        if (!Files.isDirectory(folder)) return lines;
        try (var links = Files.newDirectoryStream(folder)) {
            for (var link : links) {
                try {
                    lines.add("descriptor " + link.getFileName() + " " + Files.readSymbolicLink(link));
                } catch (NoSuchFileException _) {
                    // it was closed meanwhile
                }
            }
        }
        return lines;
    }

    private static List<String> temporaryFiles() throws SQLException {
        try (var own = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            return Sql.column(own, "PRAGMA temp_store_directory");
        }
    }

    private static String logging() {
        var root = Logger.getLogger("");
        return root.getLevel() + " " + List.of(root.getHandlers());
    }

    private static Set<?> hooks() throws ReflectiveOperationException {
        var field = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
        field.setAccessible(true);
        return ((Map<?, ?>) field.get(null)).keySet();
    }
}
