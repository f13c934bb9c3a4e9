package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import kvstore.net.FakeShardedCluster;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same commands to this server and to a real one, and compares every byte of the answers. */
@Timeout(600)
@SuppressWarnings("NullAway.Init")
@LongTest
class SameAsRedisTest {
    private static final int MAX_TOGETHER = 40;

    /**
     * Not compared in transactions: DBSIZE and FLUSHDB are unsupported there, and Redis validates the subcommands of
     * CLIENT and CONFIG earlier.
     */
    private static final Set<String> ELSEWHERE = Set.of("DBSIZE", "FLUSHDB", "CLIENT", "CONFIG");

    /** A sharded cluster rejects these commands if their keys are in different slots. */
    private static final Set<String> SINGLE_SLOT = Set.of("MSET", "MSETNX", "RENAME", "RENAMENX", "COPY");

    @TempDir
    private Path directory;

    private RealRedis real;
    private ServedRedis served;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        real = RealRedis.start(directory);
        served = new ServedRedis();
    }

    @AfterEach
    void stop() throws IOException {
        if (served != null) {
            served.close();
            real.close();
        }
    }

    @Test
    void randomCommandsGetTheSameAnswers() throws IOException {
        try (RawClient theirs = real.connect();
                RawClient ours = served.connect()) {
            compareRandomCommands(Setting.COMMANDS.number(20_000, 200_000), command -> true, theirs, ours);
        }
    }

    /**
     * A sharded cluster writes keys of different slots concurrently, and rejects commands that must change them
     * atomically.
     */
    @Test
    void shardedClusterGivesTheSameReplies() throws IOException {
        try (FakeShardedCluster cluster = new FakeShardedCluster();
                RedisServer server = RedisServer.start(cluster.node(0), "127.0.0.1", 0);
                RawClient theirs = real.connect();
                RawClient ours = new RawClient(server.port())) {
            compareRandomCommands(
                    Setting.COMMANDS.number(10_000, 100_000), command -> !needsSingleSlot(command), theirs, ours);
        }
    }

    private static boolean needsSingleSlot(List<String> command) {
        return SINGLE_SLOT.contains(command.getFirst())
                || (command.getFirst().matches("DEL|UNLINK") && command.size() > 2);
    }

    private static void compareRandomCommands(
            int count, Predicate<List<String>> possible, RawClient theirs, RawClient ours) throws IOException {
        Random random = new Random(Setting.seed());
        RandomCommands commands = new RandomCommands(random);
        for (int left = count; left > 0; ) {
            List<List<String>> some = new ArrayList<>();
            for (int i = random.nextInt(MAX_TOGETHER); i >= 0; i--) {
                some.add(commands.next());
            }
            some.removeIf(command -> !possible.test(command));
            compare(some, theirs, ours);
            left -= some.size();
        }
    }

    /** Compares transaction results with Redis, including when a second client changes a watched key first. */
    @Test
    void transactionsEndTheSameWay() throws IOException {
        Random random = new Random(Setting.seed());
        RandomCommands commands = new RandomCommands(random);
        try (RawClient theirs = real.connect();
                RawClient ours = served.connect();
                RawClient theirOther = real.connect();
                RawClient ourOther = served.connect()) {
            for (int i = 0; i < Sample.of(1_000, 10_000); i++) {
                List<String> watched = List.of("WATCH", "a", "user:1");
                compare(List.of(watched, commands.next()), theirs, ours);
                if (random.nextBoolean()) {
                    String key = random.nextBoolean() ? "a" : "b";
                    compare(List.of(List.of("SET", key, commands.value())), theirOther, ourOther);
                }
                List<List<String>> transaction = new ArrayList<>();
                transaction.add(List.of("MULTI"));
                for (int n = random.nextInt(5); n > 0; n--) {
                    List<String> next = commands.next();
                    if (!ELSEWHERE.contains(next.get(0))) {
                        transaction.add(next);
                    }
                }
                transaction.add(List.of(random.nextInt(10) == 0 ? "DISCARD" : "EXEC"));
                compare(transaction, theirs, ours);
            }
        }
    }

    private static void compare(List<List<String>> commands, RawClient theirs, RawClient ours) throws IOException {
        theirs.sendAll(commands);
        ours.sendAll(commands);
        for (List<String> command : commands) {
            assertThat(ours.reply())
                    .as(
                            "the answer to %s, among %s",
                            shown(command),
                            commands.stream().map(SameAsRedisTest::shown).toList())
                    .isEqualTo(theirs.reply());
        }
    }

    private static String shown(List<String> command) {
        return command.stream()
                .map(word -> word.length() > 20 ? word.substring(0, 10) + "… (" + word.length() + " bytes)" : word)
                .toList()
                .toString();
    }
}
