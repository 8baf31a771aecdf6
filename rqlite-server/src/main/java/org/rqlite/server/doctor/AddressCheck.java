// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.rqlite.server.flags.Addresses;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.ListenAddress;

/// Whether others can reach the addresses that are advertised.
///
/// @param line the flags
record AddressCheck(CommandLine line) implements Check {
    @Override
    public String name() {
        return "addresses";
    }

    @Override
    public List<Finding> look() {
        var findings = new ArrayList<Finding>();
        advertised("http", Addresses.httpAdvertised(line), findings);
        advertised("raft", Addresses.raftAdvertised(line), findings);
        if (findings.isEmpty()) {
            findings.add(Finding.ok(
                    name(),
                    "this node advertises " + Addresses.httpAdvertised(line) + " and "
                            + Addresses.raftAdvertised(line)));
        }
        return findings;
    }

    private void advertised(String port, String text, List<Finding> findings) {
        var flag = "-" + port + "-adv-addr";
        var host = ListenAddress.hostOf(text).orElse("");
        try {
            var addresses = host.isEmpty() ? new InetAddress[0] : InetAddress.getAllByName(host);
            if (host.isEmpty() || addresses[0].isAnyLocalAddress()) {
                findings.add(Finding.error(
                        name(),
                        "this node advertises " + text + ", which other machines cannot connect to",
                        "set " + flag));
            } else if (addresses[0].isLoopbackAddress() && leavesMachine()) {
                findings.add(Finding.warning(
                        name(),
                        "this node advertises " + text + ", a loopback address that other machines cannot reach",
                        "set " + flag + " to an address that the other machines reach"));
            } else if (port.equals("http")
                    && addresses[0] instanceof Inet6Address
                    && addresses[0].isLinkLocalAddress()) {
                findings.add(Finding.warning(
                        name(),
                        "clients are directed to " + text
                                + ", a link-local address whose zone differs from machine to machine",
                        "set " + flag + " to a name or an address that is not link-local"));
            }
        } catch (UnknownHostException _) {
            findings.add(Finding.error(
                    name(),
                    "this node advertises " + text + ", a name that does not resolve here",
                    "check the name and this machine's DNS, or set " + flag));
        }
    }

    /// Whether other nodes are to be found at all, beyond this machine as far as one can tell.
    private boolean leavesMachine() {
        var targets = Targets.of(line);
        if (!line.word("disco-mode").isEmpty()) return true;
        return targets.stream()
                .map(target -> target.address().host())
                .anyMatch(host -> !host.equals("localhost") && !host.startsWith("127.") && !host.equals("::1"));
    }
}
