// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.rqlite.api.Change;
import org.rqlite.api.Halt;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.Sections;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.BrokenDatabaseException;
import org.rqlite.engine.sqlite.ChangeSink;
import org.rqlite.store.change.CaptureState;
import org.rqlite.store.change.ChangeWriter;

/// Has the database capture what the record says, and files the changes under their entries. A copy of the
/// database has no files, but captures all the same, since that can change what a statement does (C1). Apply
/// thread only.
final class ChangeRecorder implements ChangeSink {
    private final AppliedDatabase database;
    private final Optional<ChangeWriter> files;
    private Sections sections = Sections.NONE;
    private CaptureState state = CaptureState.of(Sections.NONE);
    private RequestGroup group = new RequestGroup(0, List.of(), List.of());
    private int at; // the request of the group that has changed something last
    private int last; // the last request of its entry

    ChangeRecorder(AppliedDatabase database, AppliedState applied) {
        this.database = database;
        this.files = applied.changes();
    }

    /// Captures as a record says from the next request on.
    void follow(ReplicatedRecord record) {
        if (record.sections().equals(sections)) return;
        var before = state.rules();
        sections = record.sections();
        state = CaptureState.of(sections);
        if (!state.rules().equals(before)) database.capture(state.rules(), files.isPresent() ? this : ChangeSink.NONE);
    }

    /// Runs requests and files their changes.
    List<RequestResult> run(RequestGroup requests, Function<RequestGroup, List<RequestResult>> runner) {
        var none = group;
        group = requests;
        at = 0;
        last = 0;
        var results = runner.apply(requests);
        group = none; // the requests may be large
        return results;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // two requests may be equal
    public void changed(LoggedRequest request, Change change) {
        while (group.requests().get(at) != request) at++;
        var positions = group.positions();
        var index = positions.get(at).index();
        while (last + 1 < positions.size() && positions.get(last + 1).index() <= index) last++;
        try {
            files.orElseThrow().add(index, group.requests().get(last).timeMillis(), change);
        } catch (IOException e) {
            throw new BrokenDatabaseException(Halt.Reason.DISK, "cannot write a change file, error=" + e.getMessage());
        }
    }

    /// All up to an entry is applied.
    void publish(Applied applied) throws IOException {
        applied.record().ifPresent(this::follow);
        if (files.isPresent()) files.get().publish(applied.at().index() + 1, state);
    }

    /// A received snapshot has taken the database's place.
    void skipTo(Applied installed) throws IOException {
        installed.record().ifPresent(this::follow);
        if (files.isPresent()) files.get().skipTo(installed.at().index() + 1, state);
    }

    /// Before the main file comes to hold an entry (C3).
    void force(TermIndex entry, ReplicatedRecord record) throws IOException {
        if (files.isPresent()) files.get().force(entry.index() + 1, CaptureState.of(record.sections()));
    }
}
