// SPDX-License-Identifier: Apache-2.0
/// Who may do what ([org.rqlite.security.Authorizer]), and who may connect ([org.rqlite.security.Tls]).
package org.rqlite.security;
