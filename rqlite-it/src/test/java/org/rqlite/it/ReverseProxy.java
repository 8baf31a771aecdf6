// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;
import org.rqlite.testkit.Prerequisites;

/// A real nginx or HAProxy before a node, on loopback, with as little configuration as people write.
final class ReverseProxy implements AutoCloseable {
    private static final Duration START_MAX = Duration.ofSeconds(20);

    private final Process process;
    private final int port;

    private ReverseProxy(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /// A plain `proxy_pass`.
    static ReverseProxy nginx(Path folder, int node) {
        return start(folder, node, """
                daemon off;
                master_process off;
                pid nginx.pid;
                error_log stderr;
                events {}
                http {
                  access_log off;
                  client_body_temp_path body;
                  proxy_temp_path proxy;
                  fastcgi_temp_path fastcgi;
                  uwsgi_temp_path uwsgi;
                  scgi_temp_path scgi;
                  server {
                    listen 127.0.0.1:$port;
                    location / { proxy_pass http://127.0.0.1:$node; }
                  }
                }
                """, "nginx", "-p", folder.toString(), "-e", "stderr", "-c");
    }

    /// A check by `option httpchk`, what it finds at `/found;csv`.
    static ReverseProxy haproxy(Path folder, int node) {
        return start(folder, node, """
                defaults
                  mode http
                  timeout connect 5s
                  timeout client 60s
                  timeout server 60s
                frontend clients
                  bind 127.0.0.1:$port
                  stats enable
                  stats uri /found
                  default_backend nodes
                backend nodes
                  option httpchk GET /readyz
                  server n1 127.0.0.1:$node check inter 100ms fall 1 rise 1
                """, "haproxy", "-db", "-f");
    }

    private static ReverseProxy start(Path folder, int node, String settings, String program, String... arguments) {
        var binary = Prerequisites.program(program);
        var port = Ports.free();
        try {
            var text = settings.replace("$port", "" + port).replace("$node", "" + node);
            var file = Files.writeString(folder.resolve(program + ".conf"), text);
            var command = Stream.of(Stream.of(binary.toString()), Stream.of(arguments), Stream.of(file.toString()))
                    .flatMap(words -> words)
                    .toList();
            var log = folder.resolve(program + ".log");
            var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
            var proxy = new ReverseProxy(builder.start(), port);
            var client = proxy.client();
            Eventually.await(START_MAX, () -> Strace.text(log), client::ready);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A client that takes it for the node.
    SqlClient client() {
        return SqlClient.of("127.0.0.1:" + port);
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) process.destroyForcibly();
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
