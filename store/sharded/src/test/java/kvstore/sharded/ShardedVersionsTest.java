package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvstore.WriteBatch;
import kvstore.net.ClusterEntry;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests versions and conditional updates on sharded servers, including during a move. */
@Timeout(300)
class ShardedVersionsTest {
    private static final int COUNTERS = 6;
    private static final Duration DAY = Duration.ofDays(1);
    private static final List<byte[]> KEYS =
            IntStream.range(0, 30).mapToObj(i -> bytes("k" + i)).toList();

    private final NetworkServers servers;
    private final ShardedStore store;

    ShardedVersionsTest() throws IOException {
        servers = new NetworkServers();
        store = servers.open("ab");
    }

    @AfterEach
    void close() throws IOException {
        try (servers;
                store) {
            return;
        }
    }

    @Test
    @LongTest
    void anEntryThatMovesGetsAHigherVersionAndTheOldOneDoesNotHold() throws IOException {
        for (String list : List.of("abc", "c", "ac", "ab")) {
            List<Long> before = new ArrayList<>();
            for (byte[] key : KEYS) {
                before.add(store.update(new Update().put(key, key)).version());
            }
            ServerList old = store.servers();
            servers.move(list);

            for (int i = 0; i < KEYS.size(); i++) {
                byte[] key = KEYS.get(i);
                UpdateResult result =
                        store.update(new Update().ifVersion(key, before.get(i)).touchForever(key));

                if (!old.serverOf(key).equals(servers.list(list).serverOf(key))) {
                    long now = Objects.requireNonNull(result.current()).version();
                    assertThat(now)
                            .isGreaterThan(before.get(i))
                            .isEqualTo(store.getEntry(key).version());
                    assertThat(store.update(new Update().ifVersion(key, now).put(key, key))
                                    .version())
                            .isGreaterThan(now);
                }
            }
        }
    }

    @Test
    void anEntryThatStaysKeepsItsVersionAlsoWhereOthersArrive() throws IOException {
        byte[] key = keyOn("a", "ab");
        long version = store.update(new Update().ifAbsent(key).put(key, key)).version();

        servers.move("a");

        assertThat(store.getEntry(key).version()).isEqualTo(version);
        assertThat(LocalServers.entries(servers.storeOf('b'))).isEmpty();
    }

    @Test
    @LongTest
    void aLockKeepsItsVersionWhileManyOtherEntriesAreWritten() throws IOException {
        List<Long> versions = new ArrayList<>();
        for (byte[] key : KEYS) {
            versions.add(store.update(new Update().ifAbsent(key).put(key, key)).version());
        }

        WriteBatch others = new WriteBatch();
        for (int i = 0; i < 50_000; i++) {
            others.delete(bytes("x".repeat(400) + i));
        }
        store.writeEach(others);

        for (int i = 0; i < KEYS.size(); i++) {
            assertThat(store.getEntry(KEYS.get(i)).version()).isEqualTo(versions.get(i));
        }
    }

    @Test
    void updatesDuringARebalanceAreCopied() throws IOException {
        byte[] touched = keyOn("c", "abc");
        byte[] kept = bytes("{" + new String(touched, UTF_8) + "}kept");
        store.update(new Update().put(touched, touched, DAY).put(kept, kept, DAY));
        AtomicInteger steps = new AtomicInteger();

        servers.move("abc", () -> {
            if (steps.incrementAndGet() == 1) { // both keys have been copied by now
                long version = store.getEntry(touched).version();
                assertThat(store.update(new Update().touchForever(touched)).version())
                        .isEqualTo(version);
                store.update(new Update().putKeepingTimeToLive(kept, bytes("new")));
            }
        });

        assertThat(store.getEntry(touched).isPresent()).isTrue();
        assertThat(store.getEntry(touched).timeToLive()).isEmpty();
        assertThat(store.getEntry(kept).value()).isEqualTo(bytes("new"));
        assertThat(store.getEntry(kept).timeToLive()).isPresent();
    }

    @Test
    void aProgramThatSleptThroughAMoveHasItsConditionsJudgedByTheNewServer() throws IOException {
        byte[] key = keyOn("c", "abc");
        store.update(new Update().put(key, key));
        servers.move("abc");

        UpdateResult result =
                store.update(new Update().ifPresent(key).ifAbsent(key).delete(key));

        assertThat(result.refusedCondition()).isEqualTo(2);
        assertThat(Objects.requireNonNull(result.current()).value()).isEqualTo(key);
    }

    @Test
    @LongTest
    void countersLoseNoStepWhileTheyMove() throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger steps = new AtomicInteger();
        ShardedStore own = servers.open("ab");
        FutureTask<Integer> counting = new FutureTask<>(() -> {
            try (own) {
                int rounds = 0;
                for (; !over.get(); rounds++) {
                    raiseAll(own);
                }
                return rounds;
            }
        });
        new Thread(counting).start();

        try {
            for (String list : List.of("abc", "bc")) {
                servers.move(list, () -> {
                    raiseAll(store);
                    steps.incrementAndGet();
                });
            }
        } finally {
            over.set(true);
        }

        int rounds = steps.get() + counting.get();
        assertThat(LocalServers.entries(store).values()).hasSize(COUNTERS).containsOnly(Integer.toString(rounds));
    }

    private static void raiseAll(ShardedStore store) throws IOException {
        for (byte[] key : KEYS.subList(0, COUNTERS)) {
            ClusterEntry entry = store.getEntryAsync(key).join();
            while (entry != null) {
                byte[] value = entry.value();
                int next = value == null ? 1 : Integer.parseInt(new String(value, UTF_8)) + 1;
                entry = store.update(
                                new Update().ifVersion(key, entry.version()).put(key, bytes("" + next)))
                        .current();
            }
        }
    }

    @Test
    void anUpdateIsForOneSlotAndNotForReservedKeys() {
        assertThatThrownBy(
                        () -> store.update(new Update().ifAbsent(bytes("one")).delete(bytes("two"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("keys with the same {tag}");
        assertThatThrownBy(() -> store.updateAsync(new Update().delete(ReservedKeys.record())))
                .hasMessageContaining("reserved");
    }

    @Test
    void storesOfThisProcessSayWhatTheyLack() throws IOException {
        try (LocalServers local = new LocalServers();
                ShardedStore without = local.open("ab")) {
            assertThatThrownBy(() -> without.getEntry(bytes("one")))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("ShardedStore.connect");
        }
    }

    private byte[] keyOn(String name, String list) {
        return KEYS.stream()
                .filter(key -> servers.list(list).serverOf(key).name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
