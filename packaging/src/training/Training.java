// SPDX-License-Identifier: Apache-2.0

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Makes the image's AOT caches: starts three nodes of the image, one of them in training, works them over HTTP, ends them
/// (A17).
///
/// What the node in training loads, links and runs often in these seconds is what the cache holds, so it forms a cluster
/// with the others, follows, loses its leader, leads, passes requests on and has them passed on to it. It has users and HTTPS,
/// and one of the others speaks TLS to it. The work is what clients do: single, queued and grouped writes, transactions,
/// parameters, point and range reads at each level, errors, status pages.
/// Run by the build as `java Training.java IMAGE SCRATCH PLUGIN_SOURCES [NODES]`. On a machine where three nodes do not
/// get along in time it trains one node alone, and says so: a cache of that is worth more than none. Anything else amiss
/// fails the build.
public final class Training {
    // as much work on a busy machine as on a calm one, in bounded time
    private static final Duration WORK_MIN = Duration.ofSeconds(4);
    private static final Duration WORK_MAX = Duration.ofSeconds(25);
    private static final long REQUESTS_MIN = 6_000;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int CLIENTS = 16;
    private static final int TRAINED = 0; // of the three
    private static final int WITH_TLS = 1; // dials with it
    private static final String BESIDE = "-XX:TieredStopAtLevel=1"; // the others leave the machine to it
    private static final String PASSWORD = "training";
    // a method leaves a profile in the cache once the second compiler has taken it, and what runs once an entry is called
    // too seldom for that in these seconds
    private static final String EAGER = "-XX:Tier4InvocationThreshold=1000 -XX:Tier4MinInvocationThreshold=200"
            + " -XX:Tier4CompileThreshold=3000 -XX:Tier3InvokeNotifyFreqLog=8 -XX:Tier2InvokeNotifyFreqLog=9";

    private final HttpClient http;
    private final AtomicLong requests = new AtomicLong();
    private final Path image;
    private final Path scratch;
    private final int[] ports = freePorts(6); // HTTP, then node-to-node
    private final Process[] nodes;

    private Training(Path image, Path scratch, int size) throws Exception {
        this.image = image;
        this.scratch = scratch;
        this.nodes = new Process[size];
        deleteAll(scratch);
        Files.createDirectories(scratch);
        this.http = HttpClient.newBuilder().sslContext(certificate()).version(HttpClient.Version.HTTP_1_1).build();
    }

    public static void main(String[] arguments) throws Exception {
        var image = Path.of(arguments[0]);
        var scratch = Path.of(arguments[1]);
        var plugin = Path.of(arguments[2]);
        var size = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 3;
        try {
            new Training(image, scratch, size).run(plugin);
        } catch (IOException | ExecutionException e) {
            if (size == 1) throw e;
            System.out.println("training of " + size + " nodes failed, training one alone: " + e);
            new Training(image, scratch, 1).run(plugin);
        }
    }

    /// Compiles the plugin that has the trained node load the clients of all discovery modes.
    ///
    /// @return the options with which it is found
    private String rehearsal(Path sources) throws IOException {
        var plugins = scratch.resolve("plugins");
        var status = ToolProvider.findFirst("javac").orElseThrow().run(
                System.out, System.err, "-Xlint:all", "-Werror", "--system", image.toString(),
                "-d", plugins.resolve("training").toString(),
                sources.resolve("module-info.java").toString(), sources.resolve("training/Rehearsal.java").toString());
        if (status != 0) throw new IllegalStateException("the plugin in " + sources + " does not compile");
        return "-Drqlite.plugins=" + plugins + " -Dtraining.closed-address=127.0.0.1:" + freePorts(1)[0];
    }

    private void run(Path plugin) throws Exception {
        var cache = image.resolve("lib/rqlited.aot");
        Files.deleteIfExists(cache);
        writeUsers();
        var training = String.join(" ", "-XX:AOTCacheOutput=" + cache, EAGER, rehearsal(plugin));
        try {
            for (int i = 0; i < nodes.length; i++) start(i, i == TRAINED ? training : BESIDE);
            await("all nodes are ready", () -> {
                for (int i = 0; i < nodes.length; i++) if (!ready(i)) return false;
                return true;
            });
            expect(200, post(TRAINED, "/db/execute", "[\"CREATE TABLE t (id INTEGER PRIMARY KEY, name TEXT, n REAL)\"]"));
            if (nodes.length > 1) {
                handOver(WITH_TLS);
                work();
                failOver();
            } else {
                shakeHands();
            }
            work();
            trainShell();
            end(cache);
            System.out.printf("trained with %d requests, cache=%d MB%n", requests.get(), Files.size(cache) >> 20);
        } finally {
            for (var node : nodes) if (node != null) node.destroyForcibly();
        }
    }

    /// The shell has a cache of its own, from one script.
    private void trainShell() throws Exception {
        var cache = image.resolve("lib/rqlite.aot").toAbsolutePath();
        Files.deleteIfExists(cache);
        var query = "SELECT *, NULL FROM t LIMIT 3";
        var log = scratch.resolve("shell.log");
        var builder = new ProcessBuilder(
                image.resolve("bin/rqlite").toAbsolutePath().toString(),
                "-s", "https", "-p", Integer.toString(ports[TRAINED]), "-c", "node.pem", "-m", "box", "-f", "/dev/null",
                query, ".mode column", query, ".mode json", query, ".mode csv", query, ".schema", ".status build",
                ".export rows.csv " + query, ".import rows.csv imported", "BEGIN; DELETE FROM imported; COMMIT");
        builder.environment().keySet().removeIf(name -> name.startsWith("RQLITE_"));
        builder.environment().put("RQLITE_JAVA_OPTS", "-XX:AOTCacheOutput=" + cache);
        var shell = builder.directory(scratch.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (!shell.waitFor(180, TimeUnit.SECONDS) || shell.exitValue() != 0 || !Files.isReadable(cache))
                throw new IOException("the shell was not trained, see " + log);
        } finally {
            shell.destroyForcibly();
        }
    }

    /// Makes a certificate for this run alone.
    ///
    /// @return of a client that presents and trusts it
    private SSLContext certificate() throws Exception {
        var file = scratch.resolve("node.p12");
        var password = "training".toCharArray();
        var keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                        "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-alias", "node", "-dname", "CN=node",
                        "-ext", "san=dns:localhost,ip:127.0.0.1", "-keystore", file.toString(), "-storepass", "training")
                .redirectErrorStream(true)
                .start();
        var said = keytool.inputReader().readAllAsString();
        if (keytool.waitFor() != 0) throw new IOException("keytool failed: " + said);
        var store = KeyStore.getInstance(file.toFile(), password);
        Files.writeString(
                scratch.resolve("node.pem"),
                pem("CERTIFICATE", store.getCertificate("node").getEncoded())
                        + pem("PRIVATE KEY", store.getKey("node", password).getEncoded()));
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static String pem(String kind, byte[] bytes) {
        return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(kind, Base64.getMimeEncoder().encodeToString(bytes));
    }

    /// No other node calls a lone one, so this loads the TLS of its node-to-node port.
    private void shakeHands() throws IOException {
        try (var socket = http.sslContext().getSocketFactory().createSocket("127.0.0.1", ports[3 + TRAINED])) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            if (socket.getInputStream().read() < 0) throw new IOException("not let in, see " + log(TRAINED));
            socket.setSoTimeout(0); // or closing waits for the other side
        }
    }

    /// One user has a password, and anybody may do all.
    private void writeUsers() throws Exception {
        var command = new ProcessBuilder(image.resolve("bin/rqlited").toString(), "hash-password").start();
        try (var input = command.outputWriter()) {
            input.write(PASSWORD);
        }
        var hash = command.inputReader().readAllAsString().strip();
        if (command.waitFor() != 0) throw new IOException("hash-password failed");
        Files.writeString(scratch.resolve("users.json"), """
                [{"username": "app", "password": "%s", "perms": ["all"]}, {"username": "*", "perms": ["all"]}]
                """.formatted(hash));
    }

    private void end(Path cache) throws Exception {
        var node = nodes[TRAINED];
        node.destroy();
        // the JVM writes the cache before it is gone
        if (!node.waitFor(180, TimeUnit.SECONDS)) throw new IOException("the node did not end, see " + log(TRAINED));
        if (!Files.isReadable(cache)) throw new IOException("no AOT cache was written, see " + log(TRAINED));
    }

    private void start(int node, String options) throws IOException {
        var join = IntStream.range(3, 6).mapToObj(i -> "127.0.0.1:" + ports[i]).collect(Collectors.joining(","));
        var patience = "3s"; // the machine is busy
        var pem = scratch.resolve("node.pem").toString();
        var command = new ArrayList<>(List.of(
                image.resolve("bin/rqlited").toString(),
                "-node-id", Integer.toString(node),
                "-http-addr", "127.0.0.1:" + ports[node],
                "-raft-addr", "127.0.0.1:" + ports[3 + node],
                "-raft-heartbeat-timeout", patience,
                "-raft-election-timeout", patience,
                "-auth", scratch.resolve("users.json").toString(),
                "-node-cert", pem, "-node-key", pem, "-node-ca-cert", pem, "-node-verify-client",
                "-node-tls-mode", node == WITH_TLS ? "prefer" : "allow"));
        if (nodes.length > 1) command.addAll(List.of("-bootstrap-expect", "3", "-join", join));
        if (node == TRAINED) command.addAll(List.of("-http-cert", pem, "-http-key", pem));
        command.add(scratch.resolve("data" + node).toString());
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(node).toFile());
        builder.environment().put("RQLITED_JAVA_OPTS", options);
        nodes[node] = builder.start();
    }

    private void handOver(int node) throws Exception {
        await("node " + node + " leads", () -> {
            if (leader(node) != node) post(TRAINED, "/leader?wait", "{\"id\": \"" + node + "\"}");
            return leader(node) == node && leader(TRAINED) == node && ready(node);
        });
    }

    /// The leader dies, and the trained node takes over.
    private void failOver() throws Exception {
        nodes[WITH_TLS].destroyForcibly().waitFor();
        handOver(TRAINED);
        start(WITH_TLS, BESIDE);
        await("all nodes are back", () -> ready(WITH_TLS));
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        var deadline = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < deadline && nodes[TRAINED].isAlive()) {
            try {
                if (condition.call()) return;
            } catch (IOException _) {
                // not listening, or nobody leads
            }
            LockSupport.parkNanos(50_000_000);
        }
        throw new IOException("waited in vain until " + what + ": " + Files.readString(log(TRAINED)));
    }

    private boolean ready(int node) throws IOException, InterruptedException {
        return get(node, "/readyz?timeout=2s").statusCode() == 200;
    }

    /// Who leads, as a node sees it; -1 if nobody does.
    private int leader(int node) throws IOException, InterruptedException {
        var id = get(node, "/status?key=store.leader.node_id").body();
        return id.matches("\"[0-2]\"") ? Integer.parseInt(id.substring(1, 2)) : -1;
    }

    private void work() throws Exception {
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var start = System.nanoTime();
            var first = requests.get();
            var ends = new ArrayList<Future<?>>();
            for (int i = 0; i < CLIENTS; i++) {
                var client = i;
                ends.add(clients.submit(() -> {
                    for (int round = 0; goesOn(start, first); round++) round(client, round);
                    return null;
                }));
            }
            for (var end : ends) end.get();
        }
    }

    private boolean goesOn(long start, long first) {
        var elapsed = System.nanoTime() - start;
        return elapsed < WORK_MIN.toNanos() || (requests.get() - first < REQUESTS_MIN && elapsed < WORK_MAX.toNanos());
    }

    private void round(int client, int round) throws IOException, InterruptedException {
        // most clients ask the trained node; the others have it served through whichever leads
        var node = nodes.length > 1 && client % 4 == 0 ? 1 + client / 4 % 2 : TRAINED;
        var name = "c" + client + "-" + round;
        expect(200, post(node, "/db/execute", "[[\"INSERT INTO t(name, n) VALUES(?, ?)\", \"" + name + "\", 1.5]]"));
        expect(200, post(node, "/db/execute", "[\"INSERT INTO t(name, n) VALUES('" + name + "', random())\"]"));
        expect(200, post(node, "/db/execute?queue", "[[\"INSERT INTO t(name, n) VALUES(?, ?)\", \"" + name + "\", 2.5]]"));
        expect(200, post(node, "/db/query?level=none", "[[\"SELECT * FROM t WHERE id = ?\", " + (round + 1) + "]]"));
        expect(200, get(node, "/db/query?level=weak&q=SELECT%20COUNT(*)%20FROM%20t"));
        if (round % 20 == client) rare(node, name);
    }

    private void rare(int node, String name) throws IOException, InterruptedException {
        expect(
                200,
                post(
                        node,
                        "/db/execute?transaction&timings",
                        "[\"INSERT INTO t(name) VALUES('a')\", [\"UPDATE t SET n = :n WHERE name = :name\", {\"n\": 2, \"name\": \""
                                + name + "\"}]]"));
        expect(
                200,
                post(
                        node,
                        "/db/request?associative&pretty",
                        "[\"SELECT * FROM t LIMIT 1000\", \"DELETE FROM t WHERE name = 'a'\", \"SELEC\"]"));
        for (var level : List.of("linearizable", "strong")) {
            expect(200, post(node, "/db/query?level=" + level, "[\"SELECT * FROM t ORDER BY id DESC LIMIT 10\"]"));
        }
        expect(200, get(node, "/status"));
        expect(200, get(node, "/nodes"));
        expect(200, get(node, "/readyz"));
        expect(400, post(node, "/db/execute", "no JSON"));
    }

    private HttpResponse<String> get(int node, String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri(node, path)));
    }

    private HttpResponse<String> post(int node, String path, String json) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri(node, path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private URI uri(int node, String path) {
        return URI.create((node == TRAINED ? "https" : "http") + "://127.0.0.1:" + ports[node] + path);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        if (requests.get() % 2 == 0) {
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(("app:" + PASSWORD).getBytes(UTF_8)));
        }
        var answer = http.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
        requests.incrementAndGet();
        return answer;
    }

    private Path log(int node) {
        return scratch.resolve("node" + node + ".log");
    }

    private static void expect(int status, HttpResponse<String> answer) throws IOException {
        if (answer.statusCode() != status) throw new IOException(answer + ": " + answer.body());
    }

    private static int[] freePorts(int count) throws IOException {
        var sockets = new ArrayList<ServerSocket>();
        try {
            for (int i = 0; i < count; i++) sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            return sockets.stream().mapToInt(ServerSocket::getLocalPort).toArray();
        } finally {
            for (var socket : sockets) socket.close();
        }
    }

    private static void deleteAll(Path folder) throws IOException {
        if (!Files.exists(folder)) return;
        try (var paths = Files.walk(folder)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
        }
    }
}
