// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.rqlite.shell.command.Shell;
import org.rqlite.shell.failure.Failure;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Client;
import org.rqlite.shell.http.Http;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.terminal.Editor;

/// The program `rqlite`.
///
/// The launcher tells in `rqlite.terminals` which of the descriptors 0, 1 and 2 are terminals, and in `rqlite.columns`
/// how wide they are, so that a script does not wait for JLine's native calls.
public final class Main {
    private final Map<String, String> environment = System.getenv();
    private final String terminals = System.getProperty("rqlite.terminals", "");
    private final Output out = output(FileDescriptor.out, "1");
    private final Output err = output(FileDescriptor.err, "2");
    private final Interrupt interrupt = new Interrupt();
    private Supplier<Screen.Size> size = () -> new Screen.Size(Integer.getInteger("rqlite.columns", 0), 0);
    private Screen screen = screen(Screen.Input.SCRIPT);

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(new Main().exitCode(List.of(arguments)));
    }

    private int exitCode(List<String> arguments) {
        ShellException failure;
        try {
            return run(arguments);
        } catch (ShellException e) {
            failure = e;
        } catch (IOException e) {
            failure = ShellException.cannot("use the terminal", e);
        } catch (OutOfMemoryError _) {
            failure =
                    new ShellException("a line or a row does not fit into memory: set RQLITE_JAVA_OPTS=-Xmx4g or more");
        }
        screen.error("", failure, out);
        return failure.failure().exitCode();
    }

    private int run(List<String> arguments) throws IOException {
        var options = usage(() -> new Options(arguments, environment));
        if (options.has("--help") || options.has("--version")) {
            out.text(options.has("--help") ? Options.syntax().help() : version())
                    .flush();
            return 0;
        }
        var input = canAsk() ? Screen.Input.TERMINAL : Screen.Input.PIPE;
        if (!options.entries().isEmpty() || !options.files().isEmpty()) input = Screen.Input.SCRIPT;
        var mode = usage(options::mode);
        var client = client(options, input);
        screen = screen(input);
        client.onNotice(screen::notice);
        var shell = new Shell(client, screen, interrupt);
        Runtime.getRuntime().addShutdownHook(new Thread(shell::close));
        mode.ifPresent(chosen -> shell.run(".mode " + chosen.word()));
        if (input == Screen.Input.SCRIPT) {
            options.entries().forEach(shell::run);
            options.files().forEach(shell::runFile);
            return shell.finish();
        }
        var version = client.version();
        out.line("Welcome to the rqlite CLI.");
        out.line(
                "Enter \".help\" for usage hints." + (screen.isPiped() ? "" : " End each statement with a semicolon."));
        out.line("Connected to " + client.nodes().url() + " running version " + version)
                .flush();
        if (screen.isPiped()) shell.runFile("-");
        else converse(shell, client);
        int code = shell.finish();
        out.line("bye~").flush();
        return code;
    }

    private Client client(Options options, Screen.Input input) {
        return usage(() -> {
            var nodes = options.nodes();
            var timeout = options.timeout(input);
            if (options.namesTls() && nodes.url().startsWith("http:"))
                screen.notice("The connection has no TLS. Add -s https to use -c, -d, -k or -i.");
            return new Client(new Http(options.web(), options.login(this::askPassword)), nodes, interrupt, timeout);
        });
    }

    private void converse(Shell shell, Client client) throws IOException {
        if (client.refusesUser())
            screen.notice("The node refuses queries. Check the user (-u), the password, and the user's permissions.");
        client.learnNodes();
        try (var editor = Editor.open()) {
            size = editor::size;
            editor.run(shell, client, screen, interrupt);
        }
    }

    private boolean canAsk() {
        return terminals.contains("0") && terminals.length() > 1;
    }

    private String askPassword(String user) {
        if (!canAsk())
            throw new ShellException(
                    "invalid Basic Auth credential format: give user:password, or set RQLITE_PASSWORD");
        try (var editor = Editor.open()) {
            return editor.password(user);
        } catch (IOException e) {
            throw ShellException.cannot("ask for the password", e);
        }
    }

    private static <T> T usage(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (ShellException e) {
            throw e.failure() == Failure.COMMAND
                    ? new ShellException(Failure.USAGE, e.text(), "See rqlite --help.")
                    : e;
        }
    }

    private Screen screen(Screen.Input input) {
        return new Screen(input, out, err, environment, () -> size.get());
    }

    private Output output(FileDescriptor descriptor, String number) {
        var plain = !environment.getOrDefault("NO_COLOR", "").isEmpty()
                || environment.getOrDefault("TERM", "dumb").equals("dumb");
        var terminal = plain ? Output.Device.TERMINAL : Output.Device.COLOR_TERMINAL;
        return new Output(new FileOutputStream(descriptor), terminals.contains(number) ? terminal : Output.Device.FILE);
    }

    private static String version() throws IOException {
        try (var in = Main.class.getResourceAsStream("version")) {
            return in == null ? "Version unknown\n" : new String(in.readAllBytes(), UTF_8);
        }
    }
}
