// SPDX-License-Identifier: Apache-2.0
package com.example.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/// Needs no version and no lock, because transactions are serializable.
@Entity
public class Account {
    @Id
    public Long id;

    public long balance;
}
