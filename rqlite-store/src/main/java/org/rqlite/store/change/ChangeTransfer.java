// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.store.change.ChangeFolder.Range;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.Question;

/// Copies change files from one member to another, piece by piece. Any thread.
public record ChangeTransfer(ChangeFolder folder, PeerClient client) {
    private static final int PIECE_BYTES = 512 << 10;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /// Answers another member.
    public Answer answer(Question.Changes question) {
        var found = folder.firstAfter(question.after());
        if (found.isEmpty()) return new Answer.Done();
        var extent = found.get().extent();
        try (var in = ChangeFile.read(found.get().path(), question.offset())) {
            var piece = in.readNBytes(Math.clamp(extent.size() - question.offset(), 0, PIECE_BYTES));
            return new Answer.ChangesAre(found.get().after(), extent.through(), extent.size(), Bytes.copyOf(piece));
        } catch (IOException e) {
            return new Answer.Refused("cannot read a change file: " + e.getMessage());
        }
    }

    /// Fetches and forces what a member has of the holes in a range.
    ///
    /// @throws IOException if the member does not answer, or this node's disk refuses
    public void fetch(String address, Range within) throws IOException {
        for (var hole = folder.hole(within); hole.isPresent(); ) {
            var first = ask(address, hole.get().after(), 0);
            if (first.isEmpty()) return;
            var reached = Math.min(first.get().through(), hole.get().through());
            if (first.get().after() < reached && folder.hasDiskRoom(first.get().size()))
                receive(address, hole.get(), first.get());
            hole = folder.hole(new Range(Math.max(reached, hole.get().after() + 1), within.through()));
        }
    }

    private void receive(String address, Range hole, Answer.ChangesAre first) throws IOException {
        var incoming = Files.createTempFile(Files.createDirectories(folder.path()), "incoming", ".tmp");
        try {
            try (var out = Files.newOutputStream(incoming)) {
                for (var offset = 0L; offset < first.size(); ) {
                    var next = offset == 0 ? Optional.of(first) : ask(address, hole.after(), offset);
                    // if the member has dropped the file meanwhile, or has lost its end, the part so far is of use
                    var piece = next.filter(same -> same.after() == first.after())
                            .map(Answer.ChangesAre::piece)
                            .orElse(Bytes.EMPTY);
                    if (piece.size() == 0) break;
                    out.write(piece.toArray(), 0, (int) Math.min(piece.size(), first.size() - offset));
                    offset += piece.size();
                }
            }
            if (Files.size(incoming) == first.size())
                Files.write(incoming, Frame.mark(first.through(), 0), StandardOpenOption.APPEND);
            var extent = ChangeFile.cut(incoming, first.after(), hole.through());
            if (extent.through() > Math.max(hole.after(), first.after())) folder.adopt(incoming, first.after(), extent);
        } finally {
            Files.deleteIfExists(incoming);
        }
    }

    private Optional<Answer.ChangesAre> ask(String address, long after, long offset) throws IOException {
        var answer = client.ask(address, new Question.Changes(after, offset), PATIENCE)
                .answer();
        if (answer instanceof Answer.Refused(var reason)) throw new IOException(reason);
        return answer instanceof Answer.ChangesAre piece ? Optional.of(piece) : Optional.empty();
    }
}
