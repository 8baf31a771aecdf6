// SPDX-License-Identifier: Apache-2.0
package com.example.visits;

import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;
import org.rqlite.embedded.EmbeddedNode;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Counts its own starts in a node that Spring opens and closes. The property `node.flags` takes flags of `rqlited`,
/// separated by commas.
@SpringBootApplication
public class Visits {
    public static void main(String[] arguments) {
        SpringApplication.run(Visits.class, arguments).close();
    }

    @Bean
    EmbeddedNode node(@Value("${node.flags:}") String[] flags) {
        return EmbeddedNode.builder(Path.of("data")).flags(flags).start();
    }

    @Bean
    DataSource dataSource(EmbeddedNode node) {
        node.awaitReady(Duration.ofMinutes(1));
        return node.dataSource();
    }

    @Bean
    ApplicationRunner visit(JdbcClient database) {
        return _ -> {
            database.sql("CREATE TABLE IF NOT EXISTS visits (id INTEGER PRIMARY KEY)")
                    .update();
            var id = database.sql("INSERT INTO visits DEFAULT VALUES RETURNING id")
                    .query(Long.class)
                    .single();
            IO.println("this is visit " + id);
        };
    }
}
