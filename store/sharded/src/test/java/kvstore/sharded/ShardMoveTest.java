package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kvstore.Entry;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests moving entries between servers while clients use them, and when the moving process is killed. */
class ShardMoveTest {
    private static final int ACTS = 20;

    private final LocalServers servers = new LocalServers();
    private final NavigableMap<String, String> expected = new TreeMap<>();

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @ParameterizedTest
    @CsvSource({"abc, abcd", "abcd, abc", "ab, bc", "a, abc"})
    void afterwardsEachServerHasItsKeysAndNoOthers(String before, String after) throws IOException {
        program(before).act(ACTS);

        servers.move(after);

        assertAllInTheirPlaces(servers, after);
        program(after).check();
    }

    @Test
    void aReadFromAServerThatLeavesMeanwhileGoesToTheNewOne() throws IOException {
        Queue<LocalServers.Step> meanwhile = new ArrayDeque<>();
        ShardedStore store = ShardedStore.open(LocalServers.list("ab"), servers.shards(() -> {
            if (!meanwhile.isEmpty()) {
                meanwhile.remove().before();
            }
        }));
        byte[] key = IntStream.range(0, 100)
                .mapToObj(i -> ("k" + i).getBytes(UTF_8))
                .filter(some -> store.servers().serverOf(some).name().equals("b"))
                .findFirst()
                .orElseThrow();
        store.put(key, key);

        meanwhile.add(() -> {
            servers.move("a");
            store.get(key); // simulates another thread that learns the new list first
        });

        assertThat(store.get(key)).isEqualTo(key);
    }

    /** Modifies some entries between steps, because modified entries are copied by a different code path. */
    @Test
    void entriesKeepTheirDeadlines() throws IOException {
        ShardedStore store = servers.open("a");
        Map<String, Optional<Instant>> expiries = new TreeMap<>();
        for (int i = 0; i < ACTS; i++) {
            putExpiring(store, "k" + i, expiries);
        }

        int[] steps = {0};
        servers.move("abc", () -> putExpiring(store, "k" + steps[0]++ % ACTS, expiries));

        for (Map.Entry<String, Optional<Instant>> expected : expiries.entrySet()) {
            Entry entry = Objects.requireNonNull(store.find(expected.getKey().getBytes(UTF_8)));
            assertThat(entry.expiry()).isPresent().isEqualTo(expected.getValue());
        }
    }

    private static void putExpiring(ShardedStore store, String key, Map<String, Optional<Instant>> expiries)
            throws IOException {
        store.put(key.getBytes(UTF_8), new byte[10], Duration.ofHours(1));
        expiries.put(
                key, Objects.requireNonNull(store.find(key.getBytes(UTF_8))).expiry());
    }

    /** Moves the entries and moves them back, killing the move a few steps later on each iteration. */
    @ParameterizedTest
    @CsvSource({"abc, abcd", "ab, cb"})
    @LongTest
    void resumesSafelyAfterAKillAtAnyStep(String before, String after) throws IOException {
        RandomClient running = program(before);
        running.act(ACTS);
        boolean killed = true;
        for (int steps = 0; killed; steps += Sample.of(5, 1)) {
            killed = false;
            for (String target : List.of(after, before)) {
                killed |= isKilledAfter(steps, servers, target, () -> running.act(1));
                running.check();

                servers.move(target);
                running.check();
                assertAllInTheirPlaces(servers, target);
            }
        }
    }

    /** Two clients take turns between the steps of the move; one of them starts mid-move. */
    @ParameterizedTest
    @CsvSource({"abc, abcd", "abcd, bc", "ab, bc"})
    void programsReadAndWriteBetweenAnyTwoSteps(String before, String after) throws IOException {
        RandomClient first = program(before);
        first.act(ACTS);

        servers.move(after, () -> {
            first.act(2);
            new RandomClient(servers.open(before), expected, Setting.seed()).act(1);
        });

        program(after).check();
        assertAllInTheirPlaces(servers, after);
    }

    /** Each client reads or writes only once, so all of them start with the stale server list. */
    @Test
    void programsThatSleptThroughTheMoveFindTheNewPlaces() throws IOException {
        program("ab").act(ACTS);
        List<Map.Entry<String, String>> entries = List.copyOf(new TreeMap<>(expected).entrySet());
        List<ShardedStore> asleep = new ArrayList<>();
        for (int i = 0; i < 2 * entries.size(); i++) {
            asleep.add(servers.open("ab"));
        }
        servers.move("abc");

        for (int i = 0; i < entries.size(); i++) {
            String key = entries.get(i).getKey();
            String value = entries.get(i).getValue();
            assertThat(asleep.get(2 * i).get(key.getBytes(UTF_8))).isEqualTo(value.getBytes(UTF_8));
            asleep.get(2 * i + 1).put(key.getBytes(UTF_8), "new".getBytes(UTF_8));
            expected.put(key, "new");
        }

        program("abc").check();
        assertAllInTheirPlaces(servers, "abc");
    }

    @Test
    void withTheOldListItIsTakenBack() throws IOException {
        RandomClient program = program("ab");
        program.act(ACTS);
        assertThat(isKilledAfter(25, servers, "abc", () -> {})).isTrue();

        servers.move("ab");

        program.check();
        assertAllInTheirPlaces(servers, "ab");
        assertThat(servers.keysAt("c")).isEmpty();
    }

    @Test
    void aServerThatHasLeftCanComeBack() throws IOException {
        program("abc").act(ACTS);

        servers.move("ab");
        program("ab").act(ACTS);
        servers.move("abc");

        program("abc").check();
        assertAllInTheirPlaces(servers, "abc");
    }

    @Test
    void singleServerStoreIsSharded() throws IOException {
        for (int i = 0; i < 20; i++) {
            servers.at("b").store().put(("k" + i).getBytes(UTF_8), new byte[0]);
            expected.put("k" + i, "");
        }

        servers.move("abc");

        program("abc").check();
        assertAllInTheirPlaces(servers, "abc");
    }

    @Test
    void aServerWithEntriesOfItsOwnCannotJoin() throws IOException {
        program("ab").act(ACTS);
        servers.at("c").store().put("mine".getBytes(UTF_8), new byte[0]);

        assertThatThrownBy(() -> servers.move("abc"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("c has entries of its own");
        program("ab").check();
    }

    @Test
    void onlyOneChangeRunsAtATime() throws IOException {
        program("ab").act(ACTS);
        assertThat(isKilledAfter(25, servers, "abc", () -> {})).isTrue();

        assertThatThrownBy(() -> servers.move("abd"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("finish that with 'kv --connect a,b,c shards move'");
    }

    private RandomClient program(String names) throws IOException {
        return new RandomClient(servers.open(names), expected, Setting.seed());
    }

    /** Kills the move after {@code steps} steps, and returns whether it was still unfinished. */
    private static boolean isKilledAfter(int steps, LocalServers servers, String after, LocalServers.Step meanwhile)
            throws IOException {
        int[] left = {steps};
        try {
            servers.move(after, () -> {
                if (left[0]-- <= 0) {
                    throw new KilledException();
                }
                meanwhile.before();
            });
            return false;
        } catch (KilledException e) {
            return true;
        }
    }

    private static void assertAllInTheirPlaces(LocalServers servers, String names) throws IOException {
        ServerList list = LocalServers.list(names);
        for (Server server : list.servers()) {
            assertThat(servers.keysAt(server.name()))
                    .as("keys at %s", server)
                    .allSatisfy(key -> assertThat(key.equals("\0kv-shards")
                                    || list.serverOf(key.getBytes(UTF_8)).equals(server))
                            .as("%s", key)
                            .isTrue());
        }
    }
}
