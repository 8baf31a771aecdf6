// SPDX-License-Identifier: Apache-2.0
package com.example.bank;

import org.springframework.data.jpa.repository.JpaRepository;

interface Transfers extends JpaRepository<Transfer, Long> {}
