// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.wait;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rqlite.api.Halt;

/// The halt of one store. In an embedded node a halt returns, so the store's parts are stopped here before anybody is
/// told (A14). Only the first halt is passed on. Any thread may call.
public final class HaltLatch implements Halt, Thread.UncaughtExceptionHandler {
    private final Halt outer;
    private final AtomicBoolean shut = new AtomicBoolean();
    private final List<Runnable> fences = new CopyOnWriteArrayList<>();

    private HaltLatch(Halt outer) {
        this.outer = outer;
    }

    /// A latch in front of a halt; the halt itself if it is a latch.
    public static HaltLatch of(Halt halt) {
        return halt instanceof HaltLatch latch ? latch : new HaltLatch(halt);
    }

    /// Adds what stops a part. It runs at once if the latch is shut, and may run twice.
    ///
    /// @param fence must neither block nor take a lock: a halt comes from any thread, with any lock held
    public void whenShut(Runnable fence) {
        fences.add(fence);
        if (shut.get()) fence.run();
    }

    /// Whether the store must do nothing more.
    public boolean isShut() {
        return shut.get();
    }

    /// Stops the parts without telling anybody, now or later.
    public void shut() {
        if (shut.compareAndSet(false, true)) fences.forEach(Runnable::run);
    }

    @Override
    public void halt(Reason reason, String message, Throwable cause) {
        if (!shut.compareAndSet(false, true)) return;
        try {
            fences.forEach(Runnable::run);
        } finally {
            outer.halt(reason, message, cause);
        }
    }

    /// For a thread without which the node cannot go on.
    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
        halt(Reason.DEFECT, "thread " + thread.getName() + " ended by an exception", thrown);
    }
}
