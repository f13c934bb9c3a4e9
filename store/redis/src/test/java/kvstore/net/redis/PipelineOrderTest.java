package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.net.redis.BatchDriver.Sent;
import kvstore.net.v1.Failure.Reason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of a pipeline take effect in their order, although they share one read and one commit. */
class PipelineOrderTest {
    private final BatchDriver server = new BatchDriver();

    PipelineOrderTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "GET counter, SET counter 7, $1 7",
        "EXISTS counter, DEL counter, :0",
        "SET counter 1 NX, DEL counter, +OK",
        "INCR counter, SET counter 7, :8"
    })
    void readAfterAWriteSeesWhatAnotherClientWroteBeforeThatCommit(String read, String otherWrite, String expected) {
        server.ask(1, "SET counter text");
        server.beforeWrite = first -> {
            server.beforeWrite = later -> Optional.empty();
            server.ask(2, otherWrite);
            return Optional.empty();
        };

        assertThat(server.ask(1, "SET lock 1 NX", read)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"EXPIRE a 100", "EXPIRE a 100; SET a 2", "EXPIRE a 100; SET a 2 KEEPTTL", "EXPIRE a 100; DEL a"})
    void expireSeesADeletionBeforeItsCommit(String pipeline) {
        server.ask(2, "SET a 1");
        server.beforeWrite = first -> {
            server.beforeWrite = later -> Optional.empty();
            server.ask(2, "DEL a");
            return Optional.empty();
        };

        assertThat(run(pipeline)).startsWith(":0");
        assertThat(server.ask(1, "TTL a")).startsWith(":-");
    }

    @Test
    void expireDoesNotConflictWithANewValue() {
        AtomicInteger commits = new AtomicInteger();
        server.ask(2, "SET a 1");
        server.beforeWrite = write -> {
            if (commits.incrementAndGet() == 1) {
                server.ask(2, "SET a 2");
            }
            return Optional.empty();
        };

        assertThat(run("EXPIRE a 100")).containsExactly(":1");

        assertThat(commits).hasValue(2);
        assertThat(run("GET a; TTL a")).containsExactly("$1 2", ":100");
    }

    /** Another client increments all keys at once after each of the first reads. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET a; GET b; GET c",
                "GET a; GET b; GET a",
                "GET a; GET a; GET b; GET b",
                "PTTL a; GET b",
                "PTTL a; GET b; GET a",
                "GET a; MGET b; PTTL c",
                "SETNX a 0; GET b; GET c; GET a",
                "GET a; GET b; SET other 1",
                "GET a; GET b; GET a; SET other 1; GET c"
            })
    void laterReadIsNeverOlderThanAnEarlierOne(String pipeline) {
        for (boolean quickReads : List.of(false, true)) {
            server.quickReads = quickReads;
            advanceTo(1);
            advanceAfterRead(2);

            List<Integer> seen = run(pipeline).stream()
                    .map(reply -> reply.replaceAll(".*[ :]", ""))
                    .filter(number -> number.matches("[1-9]"))
                    .map(Integer::valueOf)
                    .toList();

            assertThat(seen)
                    .as("quickReads=%s", quickReads)
                    .hasSizeGreaterThan(1)
                    .isSorted();
        }
    }

    private void advanceAfterRead(int number) {
        server.afterRead = () -> {
            advanceTo(number);
            if (number < 9) {
                advanceAfterRead(number + 1);
            }
        };
    }

    /** Sets both the values and the TTLs to a number. */
    private void advanceTo(int number) {
        server.afterRead = () -> {};
        String to = " " + number + " PX " + number;
        server.ask(2, "MULTI", "SET a" + to, "SET b" + to, "SET c" + to, "EXEC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET a 1; GET hot; SET b 1; GET hot",
                "MGET hot a; SET a 1; SET b 1",
                "SET a 1; SETNX hot 0; MGET a hot; SET b 1"
            })
    void pipelineFinishesAlthoughAKeyThatItReadsChangesBeforeEveryCommit(String pipeline) {
        AtomicInteger commits = new AtomicInteger();
        server.ask(2, "SET hot 0");
        server.beforeWrite = write -> {
            if (!write.getChanges(0).getKey().toStringUtf8().equals("hot") && commits.incrementAndGet() < 100) {
                server.ask(2, "INCR hot");
            }
            return Optional.empty();
        };

        run(pipeline);

        assertThat(commits).hasValueLessThan(10);
        assertThat(server.ask(1, "MGET a b")).isEqualTo("*2 $1 1 $1 1");
    }

    @Test
    void pipelineThatExceedsTheLimitOnConditionsIsSplit() {
        server.beforeWrite = write -> write.getConditionsCount() > 2 ? Optional.of(Reason.INVALID) : Optional.empty();

        assertThat(run("SET a 1; EXISTS a b c d; SET b 1; EXISTS a b c d e")).containsExactly("+OK", ":1", "+OK", ":2");
    }

    @Test
    void deletionThatIsTooLargeDeletesNothing() {
        server.ask(1, "MSET a 1 b 1 c 1");
        server.beforeWrite = write -> write.getChangesCount() > 2 ? Optional.of(Reason.INVALID) : Optional.empty();

        assertThat(server.ask(1, "DEL a b c"))
                .startsWith("-ERR injected failure")
                .contains("no key was deleted");
        assertThat(server.ask(1, "UNLINK a b c")).contains("no key was deleted");
        assertThat(server.ask(1, "EXISTS a b c")).isEqualTo(":3");
    }

    @Test
    void readFailsWithTheCommitThatShouldHaveValidatedIt() {
        server.beforeWrite = write -> Optional.of(Reason.FAILED);

        assertThat(run("GET a; SET lock 1; GET a"))
                .containsExactly("$-1", "-ERR injected failure", "-ERR injected failure");
    }

    private List<String> run(String pipeline) {
        return server.execute(Stream.of(pipeline.split("; "))
                .map(command -> new Sent(1, command))
                .toList());
    }
}
