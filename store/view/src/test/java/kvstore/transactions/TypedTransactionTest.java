package kvstore.transactions;

import static kvstore.transactions.Stores.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.io.sim.SimulatedDisk;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import kvstore.view.Tuple;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Typed maps in transactions and snapshots, TTLs, multi-gets and streams. */
@ParameterizedClass
@MethodSource("kvstore.transactions.Stores#engines")
class TypedTransactionTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ManualTime time = new ManualTime();
    private final AtomicInteger attempts = new AtomicInteger();
    private final KeyValueStore store;
    private final StoreMap<String, Long> map;

    TypedTransactionTest(String engine) throws IOException {
        store = StorageEngine.named(engine)
                .open(
                        Path.of("/data"),
                        StoreOptions.defaults().withDisk(new SimulatedDisk()).withTimeSource(time));
        map = StoreMap.of(store, KeySpace.named("m"), Codec.strings(), Codec.longs());
        map.putAll(Map.of("a", 1L, "b", 2L));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void aMapInATransactionSeesItsWritesAndPublishesThemAtTheCommit() throws IOException {
        store.runInTransaction(transaction -> {
            StoreMap<String, Long> view = map.in(transaction);
            view.putAll(Map.of("c", 3L, "d", 4L));
            view.merge("c", 10L, Long::sum);
            view.pollFirstEntry();
            view.tailMap("d").clear();

            assertThat(view).containsExactly(entry("b", 2L), entry("c", 13L));
            assertThat(map).containsExactly(entry("a", 1L), entry("b", 2L));
        });

        assertThat(map).containsExactly(entry("b", 2L), entry("c", 13L));
    }

    @Test
    void anIterationConflictsWithAnInsertion() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        StoreMap<String, Long> view = map.in(transaction);
        view.put("sum", view.values().stream().mapToLong(value -> value).sum());

        map.put("c", 3L);

        assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
    }

    @Test
    void transactRetriesAConflictThatAMapHasWrapped() throws IOException {
        store.runInTransaction(_ -> {
            if (attempts.incrementAndGet() == 1) {
                throw new UncheckedIOException(new ConflictException(new IOException("the snapshot was lost")));
            }
        });

        assertThat(attempts).hasValue(2);
    }

    @Test
    void transactThrowsATimeoutThatAMapHasWrapped() {
        assertThatThrownBy(() ->
                        store.transact(Duration.ofNanos(1), txn -> map.in(txn).containsKey("a")))
                .isInstanceOf(TransactionTimeoutException.class);
    }

    @Test
    void aMapOnASnapshotIsUnchangingAndReadOnly() throws IOException {
        try (Snapshot snapshot = store.snapshot()) {
            StoreMap<String, Long> view = map.in(snapshot);

            map.clear();

            assertThat(view).containsExactly(entry("a", 1L), entry("b", 2L));
            assertThatThrownBy(() -> view.put("c", 3L)).isInstanceOf(UnsupportedOperationException.class);
            assertThatThrownBy(view::clear).isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @Test
    void mergeAndComputeKeepTheTtlAndPutRemovesIt() {
        map.put("a", 1L, MINUTE);
        map.put("b", 2L, MINUTE);
        time.pass(Duration.ofSeconds(20));

        map.merge("a", 1L, Long::sum);
        map.replaceAll((_, value) -> value + 1);
        map.put("b", 5L);

        assertThat(map.timeToLive("a")).contains(Duration.ofSeconds(40));
        time.pass(Duration.ofSeconds(41));
        assertThat(map).containsExactly(entry("b", 5L));
        assertThat(map.merge("a", 1L, Long::sum)).isOne();
        assertThat(map.timeToLive("a")).isEmpty();
    }

    @Test
    void aKeptTtlFollowsTheTransactionsEarlierWritesAndDoesNotRestartAtTheCommit() throws IOException {
        map.put("a", 1L, MINUTE);
        map.put("b", 2L, MINUTE);

        store.runInTransaction(transaction -> {
            StoreMap<String, Long> view = map.in(transaction);
            view.remove("b");
            view.put("c", 3L, MINUTE);
            Stream.of("a", "a", "b", "b", "c").forEach(key -> view.merge(key, 1L, Long::sum));
            assertThat(view.timeToLive("a")).contains(MINUTE);
            try (Cursor cursor = transaction.scan(KeyRange.all())) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.timeToLive()).contains(MINUTE);
            }
            time.pass(Duration.ofSeconds(20));
        });

        assertThat(map.timeToLive("a")).contains(Duration.ofSeconds(40));
        assertThat(map.timeToLive("b")).isEmpty();
        assertThat(map.timeToLive("c")).contains(MINUTE);
    }

    @Test
    void aMergeKeepsTheStoresFirstTtlIfItIsSetMeanwhile() {
        map.merge("a", 10L, (before, added) -> {
            if (attempts.incrementAndGet() == 1) {
                map.put("a", before, MINUTE);
            }
            return before + added;
        });

        assertThat(map).containsEntry("a", 11L);
        assertThat(map.timeToLive("a")).isPresent();
        assertThat(attempts).hasValue(2);
    }

    @Test
    void aMapsMultiGetHasTheOrderOfItsArgumentWithoutAbsentKeys() {
        assertThat(map.getAll(List.of("b", "none", "a"))).containsExactly(entry("b", 2L), entry("a", 1L));
        assertThat(map.headMap("b").getAll(List.of("b", "a"))).containsExactly(entry("a", 1L));
    }

    @Test
    void aMultiGetDoesNotSeeAWriteBetweenTwoOfItsKeys() throws IOException {
        List<byte[]> writingKeys = new AbstractList<>() {
            @Override
            public byte[] get(int index) {
                map.put("a", 10L + index);
                return bytes("m:a");
            }

            @Override
            public int size() {
                return 2;
            }
        };

        assertThat(store.getAll(writingKeys)).containsOnly(Codec.longs().encode(1L));
    }

    @Test
    void aPrefixMapHasTheTuplesThatStartWithThePrefix() {
        StoreMap<Tuple, Long> index = StoreMap.of(store, KeySpace.named("i"), Codec.tuples(), Codec.longs());
        Stream.of(Tuple.of("a", 10), Tuple.of("a", -1), Tuple.of("ab", 1), Tuple.of("a\0", 1), Tuple.of("a"))
                .forEach(key -> index.put(key, 0L));

        StoreMap<Tuple, Long> part = index.prefixMap(Tuple.of("a"));

        assertThat(part.keySet()).containsExactly(Tuple.of("a"), Tuple.of("a", -1), Tuple.of("a", 10));
        assertThat(part.tailMap(Tuple.of("a", -1), false).keySet()).containsExactly(Tuple.of("a", 10));
        assertThatThrownBy(() -> part.put(Tuple.of("b"), 0L)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aStreamReadsOnlyWhatItNeedsAndClosesItsCursor() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        Cursor cursor = transaction.scan(KeyRange.all());
        try (Stream<Map.Entry<byte[], byte[]>> entries = cursor.stream()) {
            assertThat(entries.limit(1).map(Map.Entry::getKey).toList()).containsExactly(bytes("m:a"));
        }
        assertThatThrownBy(cursor::next).hasMessage("the cursor is closed");
        transaction.put(bytes("x"), bytes("x"));

        map.put("b", 20L);

        transaction.commit();
    }
}
