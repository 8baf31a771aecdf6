// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.membership;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.rqlite.store.LogEnd;
import org.rqlite.store.disk.OriginFile;
import org.rqlite.store.peer.Answer;
import org.rqlite.store.peer.Heard;
import org.rqlite.store.peer.PeerClient;
import org.rqlite.store.peer.Question;

/// Finds out from which cluster this node's own was recovered (K4, S17). Any thread may call.
record Lineage(Self self, AddressBook book, PeerClient client) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    /// As [org.rqlite.api.Formation#predecessor].
    Optional<UUID> predecessor() {
        return new OriginFile(self.dataFolder()).read().or(this::ask).map(LogEnd::cluster);
    }

    private Optional<LogEnd> ask() {
        var answers = book.addresses().stream()
                .map(address -> client.asking(address, new Question.Log(), ANSWER_MAX)
                        .orTimeout(ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS)
                        .handle((heard, _) -> Optional.ofNullable(heard).flatMap(this::origin)))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).findFirst();
    }

    private Optional<LogEnd> origin(Heard heard) {
        var isFellow = heard.from().cluster().equals(self.cluster());
        return isFellow && heard.answer() instanceof Answer.LogIs log ? log.origin() : Optional.empty();
    }
}
