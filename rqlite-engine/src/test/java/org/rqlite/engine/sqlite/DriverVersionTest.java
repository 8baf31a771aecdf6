// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DriverVersionTest {
    @Test
    void expectsTheVersionThatTheBuildBrings() {
        assertThat(DriverVersion.mismatch()).isEmpty();
    }

    @Test
    void namesBothVersionsAndHowToPinOurs() {
        assertThat(DriverVersion.mismatch("3.46.1.3").orElseThrow())
                .contains("sqlite-jdbc " + DriverVersion.EXPECTED + ", but the application has 3.46.1.3")
                .contains("<sqlite-jdbc.version>" + DriverVersion.EXPECTED, "dependencyManagement", "strictly");
    }
}
