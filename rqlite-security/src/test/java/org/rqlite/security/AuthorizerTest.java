// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorizerTest {
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 1);
    private static final String HASH =
            "$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW"; // of U*U, by libxcrypt
    private static final String BOB = "[{'username':'bob','password':'%s','perms':['query']}]";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "bob, sécret:1, QUERY, true",
        "bob, sécret:1, EXECUTE, false",
        "bob, sécret, QUERY, false",
        "bob, '', QUERY, false",
        "Bob, sécret:1, QUERY, false",
        "root, U*U, REMOVE, true",
        "root, U*V, REMOVE, false",
        "root, " + HASH + ", REMOVE, false",
        "eve, U*U, QUERY, false",
        "bob, U*U, QUERY, false",
        "'', '', READY, true",
        "bob, wrong, READY, true",
        "'', '', QUERY, false",
        "*, '', QUERY, false"
    })
    void judgesAsRqliteDoes(String name, String password, Permission permission, boolean allowed) throws IOException {
        var authorizer =
                read("[{'username':'bob','password':'sécret:1','perms':['query']},{'username':'*','perms':['ready']},"
                        + "{'Username':'root','Password':'" + HASH + "','Perms':['all']}]");
        var sent = Credentials.of(new Credentials(name, password).header());

        for (var again = 0; again < 2; again++) {
            assertThat(authorizer.allows(sent, HERE, granted -> granted.contains(permission)))
                    .isEqualTo(allowed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Basic", "Basic !", "Basic Ym9i", "Basic OnB3", "Bearer Ym9iOnB3", "Checked"})
    void aMalformedHeaderIsNobody(String header) {
        assertThat(Credentials.of(header)).isEqualTo(Credentials.ANONYMOUS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | should have an array",
                "{'password':'hush'} | should have an array",
                "[{'username':'a','password':hush}] | is not valid JSON at line 1",
                "[{'username':'a','password':'hush'} | is not valid JSON",
                "[{'username':'a','password':'hush'},{'username':'b'}] | has no password for user b",
                "[{'password':'hush'}] | has no username",
                "[{'username':'a:hush','password':'x'}] | has a colon",
                "[{'username':'a','password':'$2a$10$hush'}] | does not have a complete bcrypt hash",
                "[{'username':'a','password':1234}] | a string in quotes",
                "[{'username':'*','perms':'all'}] | an array of permissions",
                "[][] | should have its end"
            })
    void aBrokenFileIsRefusedWithoutShowingAPassword(String text, String fault) {
        assertThatThrownBy(() -> read(text))
                .hasMessageContaining("users.json")
                .hasMessageContaining(fault)
                .hasMessageNotContaining("hush");
    }

    @Test
    void likelyMistakesAreToldAndNoEntryInheritsFromAnother() throws IOException {
        var authorizer = read(
                "[{'username':'bob','password':'a','perms':['querry','all']},\n{'username':'bob','password':'b','perm':['all']}]");

        assertThat(authorizer.warnings())
                .map(warning -> warning.substring(file().toString().length() + 1))
                .containsExactly(
                        "has the unknown permission \"querry\" in line 1, which does nothing: did you mean query?",
                        "has the unknown key \"perm\" in line 2, which does nothing: did you mean perms?",
                        "names user bob again in line 2: only the last entry counts",
                        "has plain-text passwords for bob: replace them with hashes from rqlited hash-password");
        assertThat(mayQuery(authorizer, "b")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`bob ` | hush | username",
                "` *` | hush | username",
                "bob\\u00a0 | hush | username",
                "b\\nob | hush | username",
                "bob | hush\\n | password",
                "bob | ` " + HASH + "` | password"
            })
    void invisibleCharactersAreToldWithoutShowingAPassword(String name, String password, String key)
            throws IOException {
        var warnings = read("[{'username':'%s','password':'%s'}]".formatted(name, password))
                .warnings();

        assertThat(warnings.getFirst())
                .contains("invisible character in the " + key + " of line 1")
                .doesNotContain("hush", HASH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsWhatWindowsSaves(String charset) throws IOException {
        Files.writeString(file(), "\uFEFF" + BOB.formatted("é").replace('\'', '"') + "\r\n", Charset.forName(charset));

        assertThat(mayQuery(Authorizer.read(file()), "é")).isTrue();
    }

    @Test
    void aChangedFileCountsAndABrokenOneKeepsTheOld() throws IOException {
        var authorizer = read(BOB.formatted(HASH));
        var watched = authorizer.file().orElseThrow();
        assertThat(mayQuery(authorizer, "U*U")).isTrue();

        write("[{");
        settle(watched);
        assertThat(watched.isBroken()).isTrue();
        Files.delete(file());
        settle(watched);
        assertThat(mayQuery(authorizer, "U*U")).isTrue();

        write(BOB.formatted(Password.hash("new", new SecureRandom()).orElseThrow()));
        settle(watched);
        assertThat(watched.isBroken()).isFalse();
        assertThat(mayQuery(authorizer, "U*U")).isFalse();
        assertThat(mayQuery(authorizer, "new")).isTrue();
    }

    @Test
    void ofManyGuessesAtOnceFewAreCheckedAndTheRestIsRefused() throws Exception {
        var authorizer = read(BOB.formatted(HASH));

        var verdicts = atOnce(2000, n -> mayQuery(authorizer, "guess" + n));

        assertThat(verdicts).containsOnly("false", "refused");
        assertThat(verdicts).filteredOn("false"::equals).hasSizeBetween(10, 20); // a slow machine earns a few more
    }

    @Test
    void manyUsersWhoBeginAtOnceBehindOneAddressAreAllLetIn() throws Exception {
        var users = IntStream.range(0, 30)
                .mapToObj(n -> "{'username':'u%d','password':'%s','perms':['query']}".formatted(n, HASH));
        var authorizer = read(users.toList().toString());

        assertThat(atOnce(
                        300,
                        n -> authorizer.allows(
                                new Credentials("u" + n % 30, "U*U"), HERE, granted -> !granted.isEmpty())))
                .containsOnly("true");
    }

    @Test
    void aRepeatedWrongPasswordUsesNothingUpAndCountsOnceTheFileHasIt() throws Exception {
        var authorizer = read(BOB.formatted("old"));

        assertThat(atOnce(100, _ -> mayQuery(authorizer, "U*U"))).containsOnly("false");
        write(BOB.formatted(HASH));
        settle(authorizer.file().orElseThrow());

        assertThat(mayQuery(authorizer, "U*U")).isTrue();
    }

    private static List<String> atOnce(int count, IntPredicate attempt) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var attempts = IntStream.range(0, count).<Callable<String>>mapToObj(n -> () -> {
                try {
                    return String.valueOf(attempt.test(n));
                } catch (TooManyGuessesException _) {
                    return "refused";
                }
            });
            return threads.invokeAll(attempts.toList()).stream()
                    .map(Future::resultNow)
                    .toList();
        }
    }

    static void settle(Reloaded<?> files) {
        for (var look = 0; look < 3; look++) files.look();
    }

    private static boolean mayQuery(Authorizer authorizer, String password) {
        return authorizer.allows(new Credentials("bob", password), HERE, granted -> granted.contains(Permission.QUERY));
    }

    private Authorizer read(String text) throws IOException {
        write(text);
        return Authorizer.read(file());
    }

    private void write(String text) throws IOException {
        Files.writeString(file(), text.replace('\'', '"'));
    }

    private Path file() {
        return folder.resolve("users.json");
    }
}
