package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.net.redis.BatchDriver.Sent;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;
import kvstore.repeat.GateTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same random commands of several connections on two stores: as one batch, and one at a time. */
class MergedCommandsTest {
    private static final int CONNECTIONS = 3;
    private static final List<String> KEYS = List.of("a", "b", "c");

    /** The symbol {@code @} stands for a key, and {@code #} for a small number. */
    private static final List<String> COMMANDS = List.of("""
            GET @, MGET @ @, EXISTS @ @, PTTL @, SET @ #, SET @ text, SET @ # EX #, SET @ # KEEPTTL, SET @ # XX GET,
            SETNX @ #, MSET @ # @ #, MSETNX @ # @ #, INCR @, APPEND @ #, DEL @, DEL @ @, GETDEL @, EXPIRE @ #,
            EXPIRE @ # NX, EXPIRE @ # GT, EXPIRE @ 0, EXPIRE @ never, PERSIST @, GETEX @ EX #, GETEX @ PERSIST,
            RENAME @ @, COPY @ @ REPLACE""".split(",\\s"));

    private final Random random = new Random(Setting.seed());
    private final BatchDriver merged = new BatchDriver();
    private final BatchDriver separate = new BatchDriver();

    MergedCommandsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        merged.close();
        separate.close();
    }

    @Test
    @GateTest
    void mergingChangesNoReplyAndNoState() {
        compare(write -> Optional.empty(), reply -> false);
    }

    @Test
    @GateTest
    void mergingWithQuickReadsChangesNoReplyAndNoState() {
        merged.quickReads = true;

        compare(write -> Optional.empty(), reply -> false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MULTI; INCR a; INCR b; EXEC",
                "MULTI; GET a; INCR b; EXEC",
                "MSET a 1 b 2; MSET c 3 d 4",
                "INCR a; INCR b; MGET a b"
            })
    void adjacentCommandsShareOneAtomicWrite(String commands) {
        List<Write> writes = new ArrayList<>();
        merged.beforeWrite = write -> {
            writes.add(write);
            return Optional.empty();
        };

        merged.execute(IntStream.range(0, 16)
                .boxed()
                .flatMap(connection -> Stream.of(commands.split("; ")).map(command -> new Sent(connection, command)))
                .toList());

        assertThat(writes).hasSize(1).noneMatch(Write::getApart);
    }

    @Test
    @GateTest
    void rejectedCommandDoesNotAffectTheRestOfItsBatch() {
        compare(
                write -> write.getChangesList().stream()
                        .filter(change -> change.getKey().toStringUtf8().equals("c"))
                        .findAny()
                        .map(change -> Reason.DENIED),
                reply -> false);
    }

    /** A commit with an unknown outcome cannot be split and repeated, so it may fail more commands than its writers. */
    @Test
    void noReplyShowsTheChangesOfAFailedCommit() {
        compare(
                write -> write.getChangesCount() > 0 ? Optional.of(Reason.FAILED) : Optional.empty(),
                reply -> reply.contains("injected failure"));
    }

    /** @param fault applies to every second batch */
    private void compare(Function<Write, Optional<Reason>> fault, Predicate<String> mayDiffer) {
        for (int round = 0; round < Sample.of(200, 2_000); round++) {
            Sent watch = new Sent(random.nextInt(CONNECTIONS), fill("WATCH @"));
            for (BatchDriver driver : List.of(merged, separate)) {
                driver.time.sleep(1001); // not whole seconds, so that a renewal always changes the deadline
                driver.execute(List.of(watch)); // a server never merges WATCH
                driver.beforeWrite = round % 2 == 0 ? fault : write -> Optional.empty();
            }
            List<Sent> batch = randomBatch();
            String context = "round %d: state %s, then %s, then %s".formatted(round, state(merged), watch, batch);

            List<String> replies = merged.execute(batch);

            for (int i = 0; i < batch.size(); i++) {
                String alone = separate.execute(List.of(batch.get(i))).get(0);
                if (!mayDiffer.test(replies.get(i))) {
                    assertThat(replies.get(i))
                            .as("reply %d (%s) in %s", i, batch.get(i), context)
                            .isEqualTo(alone);
                }
            }
            assertThat(state(merged)).as("the state after %s", context).isEqualTo(state(separate));
        }
    }

    private List<Sent> randomBatch() {
        List<Sent> batch = new ArrayList<>();
        for (int left = 2 + random.nextInt(4); left > 0; left--) {
            int connection = random.nextInt(CONNECTIONS);
            List<String> commands = random.nextBoolean()
                    ? List.of(randomCommand())
                    : List.of("MULTI", randomCommand(), randomCommand(), "EXEC");
            commands.forEach(command -> batch.add(new Sent(connection, command)));
        }
        return batch;
    }

    private String randomCommand() {
        return fill(COMMANDS.get(random.nextInt(COMMANDS.size())));
    }

    private String fill(String template) {
        return Stream.of(template.split(" "))
                .map(word -> switch (word) {
                    case "@" -> KEYS.get(random.nextInt(KEYS.size()));
                    case "#" -> String.valueOf(1 + random.nextInt(5));
                    default -> word;
                })
                .collect(Collectors.joining(" "));
    }

    private static List<String> state(BatchDriver driver) {
        return KEYS.stream()
                .map(key -> key + "=" + driver.ask(0, "GET " + key) + " TTL" + driver.ask(0, "PTTL " + key))
                .toList();
    }
}
