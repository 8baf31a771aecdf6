// SPDX-License-Identifier: Apache-2.0
package com.example.bank;

import org.springframework.data.jpa.repository.JpaRepository;

interface Accounts extends JpaRepository<Account, Long> {}
