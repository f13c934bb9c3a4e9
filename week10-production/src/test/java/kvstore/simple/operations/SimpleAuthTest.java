package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.simple.operations.Stores.ITERATIONS;
import static kvstore.simple.operations.Stores.PASSWORD;
import static kvstore.simple.operations.Stores.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kvstore.simple.server.Client;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleAuthTest {
    private static final Reply EXECUTED = new Reply.Status("executed");

    private final List<String> executed = new ArrayList<>();

    @Test
    void hashIsDerivedFromThePasswordAndTheStoredSalt() {
        PasswordHash hash = PasswordHash.of(PASSWORD, 7);

        assertThat(hash.iterations()).isEqualTo(7);
        assertThat(hash.salt()).hasSize(PasswordHash.SALT_BYTES);
        assertThat(hash.hash()).isEqualTo(PasswordHash.derive(PASSWORD, hash.salt(), 7));
    }

    @Test
    void equalPasswordsGetDifferentSalts() {
        assertThat(PasswordHash.of(PASSWORD, ITERATIONS).salt())
                .isNotEqualTo(PasswordHash.of(PASSWORD, ITERATIONS).salt());
    }

    @Test
    void onlyTheRightPasswordMatches() {
        PasswordHash hash = stored();

        assertThat(hash.matches(PASSWORD)).isTrue();
        assertThat(List.of("", "correct", "Correct horse", PASSWORD + " ")).noneMatch(hash::matches);
    }

    /** The difference is too small to measure reliably here, so this test looks for the JDK's comparison instead. */
    @Test
    void hashesAreComparedInConstantTime() throws IOException {
        assertThat(stored().matches(PASSWORD)).isTrue();

        assertThat(passwordHashMentions("isEqual"))
                .as("PasswordHash calls MessageDigest.isEqual")
                .isTrue();
    }

    /** Predictable salts look random too, so this test looks for the JDK's secure generator. */
    @Test
    void saltsAreUnpredictable() throws IOException {
        assertThat(PasswordHash.of(PASSWORD, ITERATIONS).salt()).isNotEmpty();

        assertThat(passwordHashMentions("java/security/SecureRandom"))
                .as("PasswordHash uses a SecureRandom")
                .isTrue();
    }

    @Test
    void commandsAreRejectedWithoutBeingExecutedBeforeAuth() throws IOException {
        Login login = newLogin();

        assertThat(send(login, "SET", "fruit", "fig")).isEqualTo(Login.NO_AUTH);
        assertThat(send(login, "GET", "fruit")).isEqualTo(Login.NO_AUTH);
        assertThat(executed).isEmpty();
    }

    @Test
    void rightPasswordAdmitsAllLaterCommands() throws IOException {
        Login login = newLogin();

        assertThat(send(login, "auth", PASSWORD)).isEqualTo(Reply.ok());

        assertThat(send(login, "SET", "fruit", "fig")).isEqualTo(EXECUTED);
        assertThat(send(login, "GET", "fruit")).isEqualTo(EXECUTED);
    }

    @Test
    void wrongPasswordAdmitsNothingButMayBeCorrected() throws IOException {
        Login login = newLogin();

        assertThat(send(login, "AUTH", "guess")).isEqualTo(Login.WRONG_PASSWORD);

        assertThat(send(login, "GET", "fruit")).isEqualTo(Login.NO_AUTH);
        assertThat(send(login, "AUTH", PASSWORD)).isEqualTo(Reply.ok());
    }

    @Test
    void wrongPasswordEndsAnEarlierLogin() throws IOException {
        Login login = newLogin();
        send(login, "AUTH", PASSWORD);

        assertThat(send(login, "AUTH", "guess")).isEqualTo(Login.WRONG_PASSWORD);

        assertThat(send(login, "GET", "fruit")).isEqualTo(Login.NO_AUTH);
    }

    @Test
    void passwordNeverReachesTheNextHandler() throws IOException {
        Login login = newLogin();

        send(login, "AUTH", PASSWORD);
        send(login, "AUTH", PASSWORD);

        assertThat(executed).isEmpty();
    }

    @Test
    void authMayNameOnlyTheDefaultUser() throws IOException {
        assertThat(send(newLogin(), "AUTH", "default", PASSWORD)).isEqualTo(Reply.ok());
        assertThatThrownBy(() -> send(newLogin(), "AUTH", "alice", PASSWORD))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void eachConnectionLogsInSeparately() throws IOException {
        try (Connections server = new Connections(0, this::newLogin);
                Client first = new Client(server.port());
                Client second = new Client(server.port())) {
            assertThat(send(first, "AUTH", PASSWORD)).isEqualTo(Reply.ok());

            assertThat(send(second, "GET", "fruit")).isEqualTo(Login.NO_AUTH);
            assertThat(send(first, "GET", "fruit")).isEqualTo(EXECUTED);
        }
    }

    private static PasswordHash stored() {
        byte[] salt = new byte[PasswordHash.SALT_BYTES];
        salt[0] = 1;
        return new PasswordHash(ITERATIONS, salt, PasswordHash.derive(PASSWORD, salt, ITERATIONS));
    }

    private Login newLogin() {
        return new Login(stored(), command -> {
            executed.add(command.name());
            return EXECUTED;
        });
    }

    private static boolean passwordHashMentions(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(PasswordHash.class.getResourceAsStream("PasswordHash.class"))) {
            return new String(in.readAllBytes(), ISO_8859_1).contains(name);
        }
    }
}
