// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;

/// Stands in where [Services] were made without a list of running requests.
record UntrackedRequests() implements RunningRequests {
    @Override
    public Listing here() {
        throw refusal();
    }

    @Override
    public Listing atLeader(Duration timeout) {
        throw refusal();
    }

    @Override
    public boolean cancel(String id, Duration timeout) {
        throw refusal();
    }

    private static RefusedException refusal() {
        return new RefusedException("this node does not keep a list of running requests");
    }
}
