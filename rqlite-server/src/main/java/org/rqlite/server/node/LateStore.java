// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.DiagnosticSource;
import org.rqlite.api.Peer;
import org.rqlite.api.Services;
import org.rqlite.store.wiring.Store;

/// The store as the HTTP API sees it from its first to its last moment, open or not.
final class LateStore implements Supplier<Services>, DiagnosticSource {
    private final Services before;
    private volatile String opening = "";
    private volatile @Nullable Store store;

    /// @param self this node, as far as known before its folder is read
    LateStore(Peer self) {
        before = Store.notOpen(self, () -> opening);
    }

    /// What the opening waits for.
    void opening(String reason) {
        opening = reason;
    }

    void open(Store opened) {
        store = opened;
    }

    @Override
    public Services get() {
        var opened = store;
        return opened == null ? before : TransferLog.of(opened.services());
    }

    @Override
    public Diagnostic report() {
        var opened = store;
        return opened == null ? Diagnostic.section(Map.of("open", Diagnostic.of(false))) : opened.report();
    }

    /// The section `extensions` of `/status`.
    Diagnostic extensions() {
        var opened = store;
        return opened == null
                ? Diagnostic.section(Map.of("names", new Diagnostic.Items(List.of())))
                : opened.extensions();
    }
}
