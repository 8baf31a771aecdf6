// SPDX-License-Identifier: Apache-2.0
/// Counts in a cluster through a pool of connections.
module com.example.counter {
    requires com.zaxxer.hikari;
    requires java.sql;
}
