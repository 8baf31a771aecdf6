// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.util.ArrayList;
import java.util.List;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.security.Security;

/// The nodes that `-join` names: whether each is there, and is what it is taken for.
///
/// @param line the flags
/// @param security with which this node would get in at the others
record TargetCheck(CommandLine line, Security security) implements Check {
    @Override
    public String name() {
        return "join";
    }

    @Override
    public List<Finding> look() throws InterruptedException {
        var targets = Targets.of(line);
        if (targets.isEmpty()) return List.of();
        var others = Targets.others(line, targets);
        if (others.isEmpty()) {
            return List.of(Finding.warning(
                    name(), "-join names only this node", "give every node the same list of all nodes"));
        }
        var findings = new ArrayList<>(Targets.smallExpect(name(), line, targets));
        findings.addAll(new Visit(name(), line, security).look(others));
        return findings;
    }
}
