// SPDX-License-Identifier: Apache-2.0
/// From the flags of users and TLS to what guards both ports.
package org.rqlite.server.security;
