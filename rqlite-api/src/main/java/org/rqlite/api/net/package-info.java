// SPDX-License-Identifier: Apache-2.0
/// How clients reach other services from this machine: its certificate authorities and its proxies.
package org.rqlite.api.net;
