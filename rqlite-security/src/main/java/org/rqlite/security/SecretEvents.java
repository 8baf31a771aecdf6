// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.List;

/// What a recording of the JDK Flight Recorder must leave out.
public final class SecretEvents {
    /// The events that quote command lines or the environment, where passwords may stand.
    public static final List<String> NAMES = List.of(
            "jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty",
            "jdk.JVMInformation",
            "jdk.ProcessStart",
            "jdk.SystemProcess");

    private SecretEvents() {}
}
