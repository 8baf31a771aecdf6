// SPDX-License-Identifier: Apache-2.0
package org.rqlite.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.Version;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class HibernateTest {
    private static SessionFactory sessions;

    @Entity(name = "Author")
    static class Author {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @Version
        int version;

        String name;
        LocalDate born;
    }

    @Entity(name = "Book")
    static class Book {
        @Id
        @GeneratedValue
        Long id;

        @ManyToOne
        Author author;

        Instant printed;
    }

    @BeforeAll
    static void createTheSchemaAndFindItAgain() throws SQLException {
        Cluster.clear();
        open().close();
        sessions = open();
    }

    private static SessionFactory open() {
        return new Configuration()
                .addAnnotatedClass(Author.class)
                .addAnnotatedClass(Book.class)
                .setProperty("jakarta.persistence.jdbc.url", Cluster.URL)
                .setProperty("hibernate.hbm2ddl.auto", "update")
                .setProperty("hibernate.hbm2ddl.halt_on_error", "true")
                .setProperty("hibernate.jdbc.batch_size", "20")
                .buildSessionFactory();
    }

    @AfterAll
    static void close() {
        sessions.close();
    }

    @Test
    void entitiesWithBothKindsOfIdsAreWrittenInBatchesAndReadBack() {
        var printed = Instant.parse("2020-02-03T04:05:06.789Z");
        var author = new Author();
        author.born = LocalDate.of(1920, 1, 2);

        sessions.inTransaction(session -> {
            session.persist(author);
            for (var i = 0; i < 30; i++) {
                var book = new Book();
                book.author = author;
                book.printed = printed;
                session.persist(book);
            }
        });

        List<Book> books = sessions.fromTransaction(session -> session.createSelectionQuery(
                        "from Book b join fetch b.author a where a.id = :id order by b.id", Book.class)
                .setParameter("id", author.id)
                .setFirstResult(5)
                .getResultList());
        assertThat(books)
                .hasSize(25)
                .allMatch(book -> book.printed.equals(printed) && book.author.born.equals(author.born));
    }

    @Test
    void aRollbackUndoesWhatWasFlushed() throws SQLException {
        try (var session = sessions.openSession()) {
            var transaction = session.beginTransaction();
            var author = new Author();
            author.name = "rolled back";
            session.persist(author);
            session.flush();
            transaction.rollback();
        }

        assertThat(Cluster.run("SELECT id FROM Author WHERE name = 'rolled back'"))
                .isEmpty();
    }

    @Test
    void aStaleVersionIsRefused() {
        var stale = new Author();
        sessions.inTransaction(session -> session.persist(stale));
        sessions.inTransaction(session -> session.find(Author.class, stale.id).name = "newer");

        assertThatThrownBy(() -> sessions.inTransaction(session -> session.merge(stale)))
                .isInstanceOf(OptimisticLockException.class);
    }

    @Test
    void aTransactionWhoseReadHasChangedHasAConflict() throws SQLException {
        var author = new Author();
        sessions.inTransaction(session -> session.persist(author));

        assertThatThrownBy(() -> sessions.inTransaction(first -> {
                    var read = first.find(Author.class, author.id);
                    sessions.inTransaction(second -> second.find(Author.class, author.id).name = "second");
                    read.name = "first";
                }))
                .hasRootCauseInstanceOf(SQLTransactionRollbackException.class);

        assertThat(Cluster.run("SELECT name FROM Author WHERE id = " + author.id))
                .containsExactly("second");
    }
}
