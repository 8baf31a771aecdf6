// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.rqlite.api.Backup;
import org.rqlite.api.BackupSink;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.security.Authorizer;
import org.rqlite.security.Caller;
import org.rqlite.security.Credentials;
import org.rqlite.security.Permission;
import org.rqlite.security.TooManyGuessesException;
import org.rqlite.store.disk.HeldSnapshot;
import org.rqlite.store.founding.FoundingMessage;

/// Answers one call as far as this node's credentials file allows its caller.
///
/// What members do to keep the log needs no user. So this keeps users within their permissions, and only mutual TLS
/// keeps strangers out.
///
/// @param node does what is allowed
/// @param authorizer of this node
/// @param caller as the call says
/// @param address from which it comes
record AuthorizedHandler(PeerHandler node, Authorizer authorizer, Caller caller, InetSocketAddress address)
        implements PeerHandler {
    @Override
    public Greeting greeting() {
        return node.greeting();
    }

    @Override
    public Answer answer(Greeting from, Question question) {
        return refusal(from, question).orElseGet(() -> node.answer(from, question));
    }

    @Override
    public CompletableFuture<Answer> answering(Greeting from, Question question) {
        return refusal(from, question)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> node.answering(from, question));
    }

    @Override
    public Served run(Greeting from, Request request, ResultSink results, RequestHandle handle) {
        require(allows(from, request.kind()));
        return node.run(from, request, results, handle);
    }

    @Override
    public void run(Greeting from, List<Forwarded> requests) {
        var verdicts = new EnumMap<Request.Kind, Boolean>(Request.Kind.class);
        var allowed = new ArrayList<Forwarded>(requests.size());
        for (var request : requests) {
            if (verdicts.computeIfAbsent(request.request().kind(), kind -> allows(from, kind))) allowed.add(request);
            else request.failed(new RefusedException(RefusedException.UNAUTHORIZED));
        }
        if (!allowed.isEmpty()) node.run(from, allowed);
    }

    @Override
    public void backup(Greeting from, Backup backup, BackupSink sink) {
        require(allowsAny(Set.of(Permission.BACKUP)));
        node.backup(from, backup, sink);
    }

    @Override
    public Served load(Greeting from, DatabaseSource database) {
        require(allowsAny(Set.of(Permission.LOAD)));
        return node.load(from, database);
    }

    @Override
    public HeldSnapshot snapshot(Greeting from) throws IOException {
        return node.snapshot(from);
    }

    /// Those of which a question needs one, or all if it is about running requests; none if it needs no user.
    static Set<Permission> permissions(Question question) {
        return switch (question) {
            case Question.Join(var voter) -> voter ? Set.of(Permission.JOIN) : Permission.JOINING;
            case Question.Notify _, Question.Found(FoundingMessage.Prepare _) -> Set.of(Permission.JOIN);
            case Question.Remove _ -> Set.of(Permission.REMOVE);
            // a leader steps down before it is removed
            case Question.StepDown _ -> Set.of(Permission.LEADER_OPS, Permission.REMOVE);
            // who may begin a comparison may wait for its end
            case Question.Verify(var anew) ->
                anew ? Set.of(Permission.SNAPSHOT) : Set.of(Permission.SNAPSHOT, Permission.STATUS);
            case Question.Running _ -> Permission.LISTING;
            case Question.Cancel _ -> Permission.CANCELLING;
            case Question.CancelOwn _ -> Set.of(Permission.QUERY);
            case Question.Found _,
                    Question.Consent _,
                    Question.Hello _,
                    Question.Meta _,
                    Question.Log _,
                    Question.Wishes _,
                    Question.Uptime _,
                    Question.Changes _,
                    Question.Term _,
                    Question.ReadIndex _,
                    Question.Room _,
                    Question.Piece _,
                    Question.Ended _,
                    Question.LastResult _,
                    Question.Differs _ -> Set.of();
        };
    }

    private Optional<Answer> refusal(Greeting from, Question question) {
        var displaces = question instanceof Question.Join && node.displacesVoter(from);
        var needed = displaces ? Set.of(Permission.JOIN) : permissions(question);
        try {
            if (needed.isEmpty() || changesNoMember(from, question) || allows(question, needed))
                return Optional.empty();
        } catch (OverloadedException e) {
            return Optional.of(new Answer.Refused(String.valueOf(e.getMessage())));
        }
        if (displaces && question instanceof Question.Join(var voter) && !voter) {
            return Optional.of(new Answer.Refused(RefusedException.UNAUTHORIZED
                    + ": this node has the id or the address of a voter, and replacing a voter needs the join"
                    + " permission: give this node a -node-id and an address of its own"));
        }
        var cure = ": set -join-as to a user with the join permission, and give the password that node "
                + greeting().member().id() + " knows";
        return Optional.of(
                new Answer.Refused(RefusedException.UNAUTHORIZED + (needed.contains(Permission.JOIN) ? cure : "")));
    }

    /// A member comes back, whatever became of its password; or the leader tells this node that it was removed.
    private boolean changesNoMember(Greeting from, Question question) {
        if (question instanceof Question.Join(var voter)) return node.isMember(from) && voter == node.isVoter(from);
        return question instanceof Question.Remove(var id)
                && id.equals(greeting().member().id());
    }

    private boolean allows(Greeting from, Request.Kind kind) {
        if (caller == Caller.Checked.ON_ARRIVAL && kind == Request.Kind.EXECUTE && node.isVoter(from)) return true;
        return switch (kind) {
            // SQL text is loaded as writes
            case EXECUTE -> allowsAny(Set.of(Permission.EXECUTE, Permission.LOAD));
            case QUERY -> allowsAny(Set.of(Permission.QUERY));
            case REQUEST ->
                allows(granted -> granted.contains(Permission.EXECUTE) && granted.contains(Permission.QUERY));
        };
    }

    private boolean allows(Question question, Set<Permission> needed) {
        if (question instanceof Question.OfRunning) return allows(granted -> granted.containsAll(needed));
        return allowsAny(needed);
    }

    private boolean allows(Predicate<Set<Permission>> suffices) {
        try {
            return authorizer.allows(
                    caller instanceof Credentials given ? given : Credentials.ANONYMOUS, address, suffices);
        } catch (TooManyGuessesException e) {
            throw e.forPeer();
        }
    }

    private boolean allowsAny(Set<Permission> needed) {
        return allows(granted -> !Collections.disjoint(granted, needed));
    }

    private static void require(boolean allowed) {
        if (!allowed) throw new RefusedException(RefusedException.UNAUTHORIZED);
    }
}
