package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.StoreTransaction;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Conditional writes and TTLs through the client API. The rules are in {@code docs/contracts/cluster.md}. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
class ClusterStoreIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private final TestCluster cluster;

    ClusterStoreIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    @DisplayName("Rule 3: any node returns the value, version and TTL")
    void anyNodeTellsTheEntry() throws Exception {
        for (String name : List.of("n1", "n2", "n3")) {
            try (ClusterStore store = cluster.client(name)) {
                byte[] key = bytes("entry/" + name);
                long version =
                        store.update(new Update().put(key, bytes("1"), HOUR)).version();

                ClusterEntry entry = store.getEntry(key);

                assertThat(entry.value()).isEqualTo(bytes("1"));
                assertThat(entry.version()).isEqualTo(version);
                assertThat(entry.timeToLive().orElseThrow()).isBetween(Duration.ofMinutes(55), HOUR);
                assertThat(store.getEntry(bytes("entry/none")).isPresent()).isFalse();
            }
        }
    }

    @Test
    void transactionThroughAFollowerSeesTheLatestWriteAndUsesKeysOfAnySlots() throws Exception {
        try (KvClient writer = cluster.client();
                KvClient follower = cluster.client(cluster.follower())) {
            writer.put(bytes("txn/from"), bytes("10"));

            try (StoreTransaction transaction = follower.beginTransaction(HOUR)) {
                assertThat(transaction.get(bytes("txn/from"))).isEqualTo(bytes("10"));
                transaction.deleteRange(KeyRange.prefix(bytes("txn/")));
                transaction.put(bytes("txn/to"), bytes("10"));
                transaction.commit();
            }

            assertThat(writer.get(bytes("txn/from"))).isNull();
            assertThat(writer.get(bytes("txn/to"))).isEqualTo(bytes("10"));
        }
    }

    @Test
    void touchConflictsOnlyWithATransactionThatHasReadTheTtl() throws Exception {
        byte[] key = bytes("touched");
        try (KvClient store = cluster.client()) {
            store.update(new Update().put(key, bytes("1"), HOUR));
            try (StoreTransaction readsValue = store.beginTransaction(HOUR);
                    StoreTransaction readsTtl = store.beginTransaction(HOUR);
                    StoreTransaction commitsFirst = store.beginTransaction(HOUR)) {
                assertThat(readsValue.get(key)).isNotNull();
                assertThat(readsTtl.find(key)).isNotNull();
                assertThat(commitsFirst.find(key)).isNotNull();
                for (StoreTransaction transaction : List.of(readsValue, readsTtl, commitsFirst)) {
                    transaction.put(bytes("touched/copy"), bytes("1"));
                }
                commitsFirst.commit();

                store.update(new Update().touch(key, HOUR.multipliedBy(2)));

                readsValue.commit();
                assertThatThrownBy(readsTtl::commit).isInstanceOf(ConflictException.class);
            }
        }
    }

    @Test
    @DisplayName("Rule 5: concurrent increments lose no update, and a retry needs no read")
    @LongTest
    void aCounterLosesNothing() throws Exception {
        int clients = 4;
        int rounds = 25;
        List<CompletableFuture<Void>> counting = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            counting.add(CompletableFuture.runAsync(
                    () -> {
                        try (ClusterStore store = cluster.client()) {
                            for (int round = 0; round < rounds; round++) {
                                increment(store, bytes("counter"));
                            }
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    work -> new Thread(work, "counting").start()));
        }
        for (CompletableFuture<Void> client : counting) {
            client.get(5, TimeUnit.MINUTES);
        }

        try (KvClient store = cluster.client()) {
            assertThat(store.get(bytes("counter"))).isEqualTo(bytes("" + clients * rounds));
        }
    }

    private static void increment(ClusterStore store, byte[] key) throws IOException {
        ClusterEntry before = store.getEntry(key);
        while (before != null) {
            byte[] value = before.value();
            int count = value == null ? 0 : Integer.parseInt(new String(value, UTF_8));
            UpdateResult result =
                    store.update(new Update().ifVersion(key, before.version()).put(key, bytes("" + (count + 1))));
            before = result.current();
        }
    }

    @Test
    @DisplayName("Rule 10: an entry expires even without writes")
    void anEntryExpiresInAnIdleCluster() throws Exception {
        try (ClusterStore store = cluster.client()) {
            byte[] key = bytes("expires");
            long putNanos = System.nanoTime();
            store.update(new Update().put(key, bytes("1"), Duration.ofMillis(700)));

            while (store.getEntry(key).isPresent()) {
                LockSupport.parkNanos(1_000_000);
            }

            assertThat(Duration.ofNanos(System.nanoTime() - putNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(700));
        }
    }

    @Test
    void aTouchRenewsAndAPutClears() throws Exception {
        try (ClusterStore store = cluster.client()) {
            byte[] key = bytes("touched");
            long version = store.update(new Update().put(key, bytes("1"), Duration.ofMinutes(1)))
                    .version();

            assertThat(store.update(new Update().ifVersion(key, version).touch(key, HOUR))
                            .version())
                    .isEqualTo(version);
            assertThat(store.getEntry(key).timeToLive().orElseThrow()).isGreaterThan(Duration.ofMinutes(2));
            store.update(new Update().putKeepingTimeToLive(key, bytes("2")));
            assertThat(store.getEntry(key).timeToLive()).isPresent();
            store.put(key, bytes("3"));
            assertThat(store.getEntry(key).timeToLive()).isEmpty();
        }
    }

    @Test
    @DisplayName("Rule 7: a batch with conditions may span slots")
    void conditionalBatchMaySpanSlots() throws Exception {
        try (ClusterStore store = cluster.client()) {
            Update update = new Update()
                    .ifAbsent(bytes("cart"))
                    .put(bytes("cart"), bytes("1"))
                    .put(bytes("user"), bytes("1"));

            assertThat(store.update(update).isDone()).isTrue();

            assertThat(store.get(bytes("user"))).isEqualTo(bytes("1"));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
