package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.net.redis.BatchDriver.Sent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands of connection 1 that depend on a key which connection 2 creates or renews. */
class ConcurrentCommandsTest {
    private static final String ABORTED = "*-1";

    private final BatchDriver redis = new BatchDriver();

    ConcurrentCommandsTest() throws IOException {
        redis.ask(1, "SET session data EX 100");
    }

    @AfterEach
    void close() throws IOException {
        redis.close();
    }

    @Test
    void onlyOneWatcherOfAnAbsentKeyCreatesIt() {
        List<Sent> batch = new ArrayList<>();
        for (int connection : List.of(1, 2)) {
            redis.ask(connection, "WATCH name");
            Stream.of("MULTI", "SET name taken", "EXEC").forEach(command -> batch.add(new Sent(connection, command)));
        }

        assertThat(redis.execute(batch)).containsExactly("+OK", "+QUEUED", "*1 +OK", "+OK", "+QUEUED", ABORTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPIRE session 3600", "PERSIST session", "GETEX session EX 3600"})
    void renewalAfterWatchAbortsTheTransaction(String renewal) {
        redis.ask(1, "WATCH session");
        redis.ask(2, renewal);

        assertThat(redis.ask(1, "MULTI", "DEL session", "EXEC")).isEqualTo(ABORTED);
    }

    @Test
    void renewalJustBeforeTheCommitAbortsTheTransaction() {
        redis.ask(1, "WATCH session");
        beforeNextWrite("EXPIRE session 3600");

        assertThat(redis.ask(1, "MULTI", "DEL session", "EXEC")).isEqualTo(ABORTED);
    }

    @Test
    void elapsedTimeDoesNotAbortTheTransaction() {
        redis.ask(1, "WATCH session");
        redis.time.sleep(5000);

        assertThat(redis.ask(1, "MULTI", "DEL session", "EXEC")).isEqualTo("*1 :1");
    }

    @Test
    void expireGtNeverShortensAConcurrentRenewal() {
        beforeNextWrite("EXPIRE session 3600");

        redis.ask(1, "EXPIRE session 200 GT");

        assertThat(redis.ask(1, "TTL session")).isEqualTo(":3600");
    }

    @Test
    void onlyOneConcurrentPersistRemovesTheTtl() {
        beforeNextWrite("PERSIST session");

        assertThat(redis.ask(1, "PERSIST session")).isEqualTo(":0");
    }

    @Test
    void transactionReportsTheTtlAtItsCommit() {
        beforeNextWrite("EXPIRE session 3600");

        assertThat(redis.ask(1, "MULTI", "TTL session", "DEL session", "EXEC")).isEqualTo("*2 :3600 :1");
    }

    private void beforeNextWrite(String command) {
        redis.beforeWrite = write -> {
            redis.beforeWrite = later -> Optional.empty();
            redis.ask(2, command);
            return Optional.empty();
        };
    }
}
