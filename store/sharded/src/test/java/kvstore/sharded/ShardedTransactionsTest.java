package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.sharded.LocalServers.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.net.CrossSlotException;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests transactions and range deletion on a sharded store, also while keys move. */
@Timeout(300)
class ShardedTransactionsTest {
    private static final byte[] ONE = bytes("1");

    private final LocalServers servers = new LocalServers();

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @Test
    void aMultiGetReturnsTheValuesOfAllServersInTheOrderOfItsKeys() throws IOException {
        List<byte[]> keys = IntStream.range(0, 30).mapToObj(i -> bytes("k" + i)).toList();
        try (ShardedStore store = servers.open("abc")) {
            for (byte[] key : keys) {
                store.put(key, key);
            }

            try (Snapshot snapshot = store.snapshot();
                    StoreTransaction transaction = store.beginTransaction()) {
                for (Reader reader : List.of(store, snapshot, transaction)) {
                    assertThat(reader.getAll(keys)).containsExactlyElementsOf(keys);
                }
            }
        }
    }

    @Test
    void aTransactionThatOnlyReadsIsRejectedIfItSpansSlots() throws IOException {
        try (ShardedStore store = servers.open("ab")) {
            assertThatThrownBy(() -> store.transact(transaction -> {
                        transaction.get(bytes("user:1:name"));
                        return transaction.get(bytes("user:1:cart")) != null;
                    }))
                    .isInstanceOf(CrossSlotException.class)
                    .hasMessageContaining("{user:1}:name and {user:1}:cart");
        }
    }

    @Test
    void aScanOrARangeDeletionWithoutAWholeTagIsRejectedAndWritesNothing() throws IOException {
        try (ShardedStore store = servers.open("ab")) {
            store.put(bytes("{t}a"), ONE);
            KeyRange halfATag = KeyRange.prefix(bytes("{t"));

            assertThatThrownBy(() -> store.transact(transaction -> {
                        transaction.put(bytes("{t}b"), ONE);
                        try (Cursor cursor = transaction.scan(halfATag)) {
                            return cursor.next();
                        }
                    }))
                    .isInstanceOf(CrossSlotException.class)
                    .hasMessageContaining("a whole hash tag");
            assertThatThrownBy(() -> store.write(new WriteBatch().deleteRange(halfATag)))
                    .isInstanceOf(CrossSlotException.class);
            assertThat(entries(store)).containsOnlyKeys("{t}a");
        }
    }

    @Test
    void uncheckedReadsMaySpanServers() throws IOException {
        try (ShardedStore store = servers.open("ab")) {
            store.put(keyOn("a", "ab"), ONE);
            store.put(keyOn("b", "ab"), ONE);

            Map<String, String> seen = store.transact(transaction -> {
                increment(transaction, bytes("counter"));
                return entries(transaction.unchecked());
            });

            assertThat(seen).hasSize(3).isEqualTo(entries(store));
        }
    }

    @Test
    void aTransactionNeedsOnlyTheServerOfItsKeys() throws IOException {
        try (ShardedStore first = servers.open("ab")) {
            first.delete(keyOn("b", "ab")); // brings the settled list to b
        }
        Shards withoutA = new Shards(server -> server.name().equals("a") ? new DownShard() : servers.at("b"));
        try (ShardedStore store = ShardedStore.open(LocalServers.list("ab"), withoutA)) {
            int value = store.transact(transaction -> increment(transaction, keyOn("b", "ab")));

            assertThat(value).isEqualTo(1);
            assertThatThrownBy(() -> store.transact(transaction -> increment(transaction, keyOn("a", "ab"))))
                    .hasMessage("a is down");
        }
    }

    @Test
    void reservedKeysCannotBeWrittenOrDeleted() throws IOException {
        try (ShardedStore store = servers.open("ab")) {
            store.put(bytes("a"), ONE);

            assertThatThrownBy(() -> store.write(new WriteBatch().deleteRange(KeyRange.only(ReservedKeys.record()))))
                    .hasMessageContaining("reserved");
            store.deleteRange(KeyRange.all());

            assertThat(entries(store)).isEmpty();
            assertThat(servers.keysAt("a")).containsExactly("\0kv-shards");
        }
    }

    @Test
    void writeEachRejectsARangeDeletion() throws IOException {
        try (ShardedStore store = servers.open("ab")) {
            assertThatThrownBy(() -> store.writeEach(new WriteBatch().deleteRange(KeyRange.all())))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("deleteRange(range)");
        }
    }

    @Test
    @LongTest
    void theListOfServersCountsTowardTheReadLimit() throws IOException {
        try (ShardedStore store = servers.open("ab");
                StoreTransaction transaction = store.beginTransaction()) {
            for (int i = 0; i < Limits.MAX_TRANSACTION_READS; i++) {
                increment(transaction, bytes("{t}" + i));
            }

            assertThatThrownBy(transaction::commit).hasMessageContaining("at most 9999 entries");
        }
    }

    @Test
    void aTransactionWhoseKeyHasMovedConflictsInsteadOfWritingToTheOldServer() throws IOException {
        byte[] moving = keyOn("c", "abc");
        try (ShardedStore store = servers.open("ab");
                StoreTransaction transaction = store.beginTransaction()) {
            increment(transaction, moving); // absent on the old server, before and after the move
            servers.move("abc");

            assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            int value = store.transact(retry -> increment(retry, moving));
            assertThat(value).isEqualTo(1);
            assertThat(servers.at("c").store().get(moving)).isEqualTo(ONE);
        }
    }

    @Test
    void noIncrementIsLostBetweenAnyTwoStepsOfAMove() throws IOException {
        try (ShardedStore store = servers.open("ab");
                Increments increments = new Increments(store, LocalServers.list("abc"))) {
            servers.move("abc", increments);

            increments.verify();
        }
    }

    @Test
    @LongTest
    void noIncrementIsLostDuringAMoveBetweenRemoteServers() throws IOException {
        try (NetworkServers remote = new NetworkServers();
                ShardedStore store = remote.open("ab");
                Increments increments = new Increments(store, remote.list("abc"))) {
            remote.move("abc", increments);

            increments.verify();
        }
    }

    /** Increments a counter on each server of a list. Each transaction reads at one step and commits at the next. */
    private static final class Increments implements LocalServers.Step, AutoCloseable {
        private final ShardedStore store;
        private final List<byte[]> keys;
        private final List<StoreTransaction> open = new ArrayList<>();
        private final Map<String, Integer> committed = new TreeMap<>();

        Increments(ShardedStore store, ServerList target) throws IOException {
            this.store = store;
            this.keys = target.servers().stream()
                    .map(server -> keyOn(server.name(), target))
                    .toList();
            before();
        }

        @Override
        public void before() throws IOException {
            for (int i = 0; i < open.size(); i++) {
                byte[] key = keys.get(i);
                try {
                    open.get(i).commit();
                } catch (ConflictException e) {
                    store.transact(transaction -> increment(transaction, key));
                }
                committed.merge(new String(key, UTF_8), 1, Integer::sum);
            }
            open.clear();
            for (byte[] key : keys) {
                open.add(store.beginTransaction());
                increment(open.getLast(), key);
            }
        }

        void verify() throws IOException {
            before();
            assertThat(store.servers().servers()).hasSize(3);
            assertThat(entries(store)).hasSize(3).hasToString(committed.toString());
        }

        @Override
        public void close() throws IOException {
            Shards.closeAll(open);
        }
    }

    private static int increment(StoreTransaction transaction, byte[] key) throws IOException {
        byte[] value = transaction.get(key);
        int next = value == null ? 1 : Integer.parseInt(new String(value, UTF_8)) + 1;
        transaction.put(key, bytes(Integer.toString(next)));
        return next;
    }

    private static byte[] keyOn(String server, String names) {
        return keyOn(server, LocalServers.list(names));
    }

    private static byte[] keyOn(String server, ServerList list) {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> bytes("key" + i))
                .filter(key -> list.serverOf(key).name().equals(server))
                .findFirst()
                .orElseThrow();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
