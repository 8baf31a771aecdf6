// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

/// In whose name something is asked of another node.
public sealed interface Caller permits Credentials, Caller.Checked {
    /// The client for whom this thread works. Unbound while a node acts for itself.
    ScopedValue<Caller> CURRENT = ScopedValue.newInstance();

    /// Several clients at once.
    enum Checked implements Caller {
        /// Clients whose writes a voter has allowed as it queued them.
        ON_ARRIVAL;

        @Override
        public String header() {
            return "Checked";
        }
    }

    /// As a call to another node says it: printable ASCII, and as secret as a password. Empty for nobody.
    String header();

    /// Reads what [#header()] gave; anything else is nobody.
    static Caller of(String header) {
        return header.equals(Checked.ON_ARRIVAL.header()) ? Checked.ON_ARRIVAL : Credentials.of(header);
    }
}
