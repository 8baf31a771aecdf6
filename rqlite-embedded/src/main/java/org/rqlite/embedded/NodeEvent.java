// SPDX-License-Identifier: Apache-2.0
package org.rqlite.embedded;

import java.util.Optional;

/// A change of an embedded node, as its listeners hear of it.
///
/// The events of one node come one after the other, on a thread of the node. They tell how things stand when the
/// listeners are free again, so a state that comes and goes within a few hundredths of a second, or while a listener
/// runs, is not told.
public sealed interface NodeEvent {
    /// The node that has changed. An event may come before [EmbeddedNode.Builder#start()] has returned it.
    ///
    /// @return the node
    EmbeddedNode node();

    /// Another node leads now, or none does.
    ///
    /// Two nodes can both believe for a moment that they lead, so this is no lock. Only one of them can write.
    ///
    /// @param node the node that has noticed it
    /// @param leaderId the id of the leader; empty if there is none
    /// @param isLeader whether `node` itself leads
    record LeaderChanged(EmbeddedNode node, Optional<String> leaderId, boolean isLeader) implements NodeEvent {}

    /// The node is in its cluster, knows the leader, and has caught up with it.
    ///
    /// @param node the node
    record Ready(EmbeddedNode node) implements NodeEvent {}

    /// A node that was ready has lost its leader, is closed, or has failed.
    ///
    /// @param node the node
    /// @param reason what it waits for, or why it has ended
    record NotReady(EmbeddedNode node, String reason) implements NodeEvent {}

    /// The node has stopped by itself, because it is broken or cannot get into its cluster. This is its last event. Its
    /// ports and its data directory are free, so the listener may start another node there.
    ///
    /// @param node the node
    /// @param failure why
    record Failed(EmbeddedNode node, NodeException failure) implements NodeEvent {}
}
