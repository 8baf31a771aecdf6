// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.RowSink;
import org.rqlite.shell.value.Value;

/// Keeps a result that must be complete before it is shown: the first rows in memory, and the others in a temporary
/// file without a name, which takes at most half of the free space.
public final class Spool implements RowSink, AutoCloseable {
    private static final int MEMORY_BYTES_MAX = 4 << 20;
    private static final int VALUE_BYTES = 64;

    private final Interrupt interrupt;
    private final List<List<Value>> first = new ArrayList<>();
    private List<String> columns = List.of();
    private long count;
    private long memoryBytes;
    private long room;
    private @Nullable FileChannel file;
    private OutputStream toFile = OutputStream.nullOutputStream();

    public Spool(Interrupt interrupt) {
        this.interrupt = interrupt;
    }

    public List<String> columns() {
        return columns;
    }

    public long count() {
        return count;
    }

    @Override
    public void begin(List<String> names) {
        columns = names;
    }

    @Override
    public void row(List<Value> row) {
        count++;
        if (memoryBytes < MEMORY_BYTES_MAX) {
            for (var value : row)
                memoryBytes +=
                        VALUE_BYTES * (1L + value.items().size()) + value.text().length();
            first.add(row);
            return;
        }
        try {
            if (file == null) open();
            var bytes = Json.write(new Value.Items(row)).getBytes(UTF_8);
            room -= bytes.length;
            if (room < 0) throw new IOException("it takes more than half of the free space");
            toFile.write(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void open() throws IOException {
        var path = Files.createTempFile("rqlite", ".rows");
        room = path.toFile().getUsableSpace() / 2;
        file = FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        toFile = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
    }

    /// Hands the whole result on. It may be called again.
    public void replay(RowSink sink) {
        sink.begin(columns);
        for (var row : first) {
            interrupt.check();
            sink.row(row);
        }
        if (file != null) replay(file, sink);
        sink.end();
    }

    private void replay(FileChannel rest, RowSink sink) {
        try {
            toFile.flush();
            try (var parser = Json.parser(Channels.newInputStream(rest.position(0)))) {
                while (parser.nextToken() != null) {
                    interrupt.check();
                    var row = Json.read(parser).items();
                    row.replaceAll(Json::cell);
                    sink.row(row);
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static ShellException failure(IOException cause) {
        return ShellException.cannot("keep the result in a temporary file", cause)
                .withHint("Add a LIMIT, write the rows with .export, or name another directory in TMPDIR.");
    }

    @Override
    public void close() {
        try {
            if (file != null) file.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
