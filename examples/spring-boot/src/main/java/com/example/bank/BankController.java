// SPDX-License-Identifier: Apache-2.0
package com.example.bank;

import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class BankController {
    private final Accounts accounts;
    private final Transfers transfers;
    private final Retries retries;

    BankController(Accounts accounts, Transfers transfers, Retries retries) {
        this.accounts = accounts;
        this.transfers = transfers;
        this.retries = retries;
    }

    @GetMapping("/accounts")
    List<Account> accounts() {
        return retries.inTransaction(accounts::findAll);
    }

    @GetMapping("/transfers/count")
    long transferCount() {
        return transfers.count();
    }

    @PostMapping("/transfers")
    Transfer transfer(@RequestParam long source, @RequestParam long target, @RequestParam long amount) {
        if (amount < 1) throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "the amount must be positive");
        return retries.inTransaction(() -> {
            var from = account(source);
            var to = account(target);
            if (from.balance < amount) throw new ResponseStatusException(HttpStatus.CONFLICT, "the balance is too low");
            from.balance -= amount;
            to.balance += amount;
            var transfer = new Transfer();
            transfer.source = source;
            transfer.target = target;
            transfer.amount = amount;
            return transfers.save(transfer);
        });
    }

    private Account account(long id) {
        return accounts.findById(id)
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "there is no account " + id));
    }
}
