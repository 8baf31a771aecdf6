// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import java.text.MessageFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// What the loggers below a name are told, until it is closed.
public final class TakenLog extends Handler implements AutoCloseable {
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final Logger logger;

    /// One call of a logger.
    public record Event(String logger, String level, String text) {}

    /// Listens from now on.
    ///
    /// @param name of a logger, such as that of a package
    public TakenLog(String name) {
        logger = Logger.getLogger(name);
        logger.addHandler(this);
    }

    /// What was told.
    ///
    /// @return level and text, in order
    public List<String> lines() {
        return events.stream().map(event -> event.level() + ": " + event.text()).toList();
    }

    /// What was told, in order.
    public List<Event> events() {
        return List.copyOf(events);
    }

    @Override
    public void publish(LogRecord event) {
        var parameters = event.getParameters();
        var text = event.getMessage();
        events.add(new Event(
                event.getLoggerName(),
                event.getLevel().getName(),
                parameters == null ? text : MessageFormat.format(text, parameters)));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
