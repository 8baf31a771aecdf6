// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.damage;

/// A data directory on which the node must not start, but which the other members may be able to replace. Nothing was
/// changed.
public final class DamagedFolderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Damage damage;

    /// @param damage what was found
    public DamagedFolderException(Damage damage) {
        super(damage.message());
        this.damage = damage;
    }

    /// What was found.
    public Damage damage() {
        return damage;
    }
}
