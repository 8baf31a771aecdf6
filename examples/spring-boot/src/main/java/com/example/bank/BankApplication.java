// SPDX-License-Identifier: Apache-2.0
package com.example.bank;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Accounts and transfers between them, on an rqlite cluster.
@SpringBootApplication
public class BankApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(BankApplication.class, arguments);
    }
}
