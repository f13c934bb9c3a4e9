package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code WATCH} detects every write, even if the key ends up as it was. */
class WatchTest {
    private static final String ABORTED = "*-1";

    private final BatchDriver server = new BatchDriver();

    WatchTest() throws IOException {
        server.ask(2, "SET present 1");
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "absent, SET absent 1, DEL absent, SET counter 1",
        "absent, SET absent 1, DEL absent, GET counter",
        "absent, SET absent 1 PX 1, GET absent, SET counter 1",
        "present, EXPIRE present 60, PERSIST present, SET counter 1"
    })
    void changeThatIsUndoneAbortsTheTransaction(String key, String change, String undo, String command) {
        server.ask(1, "WATCH " + key);
        server.ask(2, change);
        server.time.sleep(2);
        server.ask(2, undo);

        assertThat(server.ask(1, "MULTI", command, "EXEC")).isEqualTo(ABORTED);
    }

    @Test
    void keyThatIsCreatedAndDeletedJustBeforeTheCommitAbortsTheTransaction() {
        server.ask(1, "WATCH lock");
        beforeNextWrite("SET lock 1", "DEL lock");

        assertThat(server.ask(1, "MULTI", "SET counter 1", "EXEC")).isEqualTo(ABORTED);
    }

    @Test
    void serverWithoutStampsRefusesATransactionThatWatchesAnAbsentKey() {
        server.ignoresStamps = true;
        server.ask(1, "WATCH lock");

        assertThat(server.ask(1, "MULTI", "SET counter 1", "EXEC")).startsWith("-EXECABORT");
        assertThat(server.ask(1, "EXISTS counter")).isEqualTo(":0");
    }

    @Test
    void writesOfOtherKeysNeverAbortTheTransaction() {
        server.ask(1, "WATCH absent " + keys("watched", 5_000, ""));
        server.ask(2, "MSET " + keys("other", 5_000, " 1"));
        beforeNextWrite("SET counter 7");

        assertThat(server.ask(1, "MULTI", "SET counter 1", "EXEC")).isEqualTo("*1 +OK");
    }

    @Test
    void transactionAbortsAfterARejectedWatch() {
        assertThat(server.ask(1, "WATCH " + keys("watched", 30_000, ""))).startsWith("-ERR too many keys");

        assertThat(server.ask(1, "MULTI", "SET counter 1", "EXEC")).isEqualTo(ABORTED);
    }

    private static String keys(String prefix, int count, String value) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i + value).collect(Collectors.joining(" "));
    }

    private void beforeNextWrite(String... pipeline) {
        server.beforeWrite = first -> {
            server.beforeWrite = later -> Optional.empty();
            server.ask(2, pipeline);
            return Optional.empty();
        };
    }
}
