// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// What a logger is told, until it is closed.
final class TakenLog extends Handler implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger;

    TakenLog(String name) {
        logger = Logger.getLogger(name);
        logger.addHandler(this);
    }

    /// What follows this beginning, in order.
    List<String> about(String beginning) {
        return lines.stream()
                .filter(line -> line.contains(beginning))
                .map(line -> line.replace(beginning, ""))
                .toList();
    }

    @Override
    public void publish(LogRecord record) {
        lines.add(record.getLevel() + ": " + record.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
