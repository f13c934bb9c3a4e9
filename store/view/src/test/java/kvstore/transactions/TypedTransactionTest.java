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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import kvstore.view.Tuple;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopInATransactionNeverMeetsItsOwnWrites(boolean descending) throws IOException {
        StoreMap<Long, Long> jobs = numbers(100);
        long delay = descending ? -1_000 : 1_000;

        store.runInTransaction(transaction -> {
            StoreMap<Long, Long> view = descending ? jobs.in(transaction).descendingMap() : jobs.in(transaction);
            for (Map.Entry<Long, Long> job : view.entrySet()) {
                assertThat(job.getKey()).isEqualTo(job.getValue());
                view.delete(job.getKey());
                view.set(job.getKey() + delay, job.getValue());
            }
        });

        assertThat(jobs).hasSize(100).allSatisfy((key, value) -> assertThat(key).isEqualTo(value + delay));
    }

    @Test
    void abandonedIteratorsRetainFewCursorsAndEachCanStillContinue() throws IOException {
        StoreMap<Long, Long> numbers = numbers(50);
        try (StoreTransaction transaction = store.beginTransaction()) {
            StoreMap<Long, Long> view = numbers.in(transaction);
            view.set(25L, -25L);
            view.subMap(10L, 20L).clear();
            List<Long> expected = List.copyOf(view.values());
            List<Cursor> raw = new ArrayList<>();
            List<Iterator<Long>> iterators = new ArrayList<>();
            for (int taken = 0; taken < expected.size(); taken++) {
                iterators.add(
                        (taken % 2 == 0 ? view : view.descendingMap()).values().iterator());
                raw.add(transaction.scanReverse(KeySpace.named("n").range()));
                for (int i = 0; i < taken; i++) {
                    iterators.getLast().next();
                    raw.getLast().next();
                }
                raw.getLast().next();
            }
            assertThat(store.stats().value("open_views").orElseThrow()).isLessThan(20);

            for (int taken = 0; taken < expected.size(); taken++) {
                assertThat(iterators.get(taken))
                        .toIterable()
                        .containsExactlyElementsOf(
                                (taken % 2 == 0 ? expected : expected.reversed()).subList(taken, expected.size()));
                assertThat(Codec.longs().decode(raw.get(taken).value()))
                        .isEqualTo(expected.reversed().get(taken));
            }
        }
    }

    @Test
    void takingTheFirstKeyOfAStreamDoesNotConflictWithAnAppend() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        map.in(transaction)
                .delete(map.in(transaction).keySet().stream().findFirst().orElseThrow());

        map.set("c", 3L);
        transaction.commit();

        assertThat(map).containsOnlyKeys("b", "c");
    }

    @Test
    void aViewThatWouldAddASecondPrefixIsRefused() throws IOException {
        KeySpace space = KeySpace.named("m");
        try (StoreTransaction transaction = store.beginTransaction()) {
            Reader view = space.in(transaction);

            assertThatThrownBy(() -> map.in(view)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> space.in(view)).hasMessageContaining("a second prefix");
            assertThat(StoreMap.of(store, Codec.strings(), Codec.longs()).in(view))
                    .containsOnlyKeys("a", "b");
        }
    }

    @Test
    void transactThrowsAMapsFailureAsItsCheckedCause() {
        IOException failure = new IOException("from the store");

        assertThatThrownBy(() -> store.runInTransaction(_ -> {
                    throw new UncheckedIOException(failure);
                }))
                .isSameAs(failure);
    }

    @Test
    void setAndDeleteDoNotReadSoTheyDoNotConflict() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        map.in(transaction).set("a", 10L, MINUTE);
        map.in(transaction).delete("b");

        map.putAll(Map.of("a", 5L, "b", 6L));
        transaction.commit();

        assertThat(map).containsExactly(entry("a", 10L));
        assertThat(map.timeToLive("a")).contains(MINUTE);
    }

    @Test
    void aBatchTakesTypedWritesWithinTheMapsBounds() throws IOException {
        WriteBatch batch = new WriteBatch();
        map.in(batch).set("c", 3L).set("d", 4L, MINUTE).delete("a");
        assertThatThrownBy(() -> map.headMap("c").in(batch).set("x", 0L)).isInstanceOf(IllegalArgumentException.class);
        assertThat(map).containsOnlyKeys("a", "b");

        store.write(batch);

        assertThat(map).containsExactly(entry("b", 2L), entry("c", 3L), entry("d", 4L));
        assertThat(map.timeToLive("d")).contains(MINUTE);
    }

    @Test
    void putIfAbsentGivesOnlyANewEntryTheTtl() {
        assertThat(map.putIfAbsent("a", 9L, MINUTE)).isOne();
        assertThat(map.putIfAbsent("c", 3L, MINUTE)).isNull();

        time.pass(MINUTE.multipliedBy(2));

        assertThat(map).containsExactly(entry("a", 1L), entry("b", 2L));
    }

    @Test
    void aPrefixBoundIncludesOrExcludesAllKeysWithThePrefixInEitherDirection() {
        StoreMap<byte[], Long> all = StoreMap.of(store, Codec.bytes(), Codec.longs());
        all.clear();
        List<String> keys = List.of("01", "0100", "01ff", "02", "02ff01", "ff", "ffff");
        keys.forEach(key -> all.set(HexFormat.of().parseHex(key), 0L));

        for (String prefix : List.of("", "00", "01", "01ff", "02", "03", "ff")) {
            for (int variant = 0; variant < 4; variant++) {
                boolean inclusive = variant % 2 == 0;
                int direction = variant < 2 ? 1 : -1;
                StoreMap<byte[], Long> ordered = direction > 0 ? all : all.descendingMap();
                byte[] bytes = HexFormat.of().parseHex(prefix);
                for (String key : keys) {
                    boolean follows = direction > 0 ? key.compareTo(prefix) > 0 : key.compareTo(prefix) < 0;
                    byte[] stored = HexFormat.of().parseHex(key);
                    assertThat(List.of(
                                    ordered.fromPrefix(bytes, inclusive).containsKey(stored),
                                    ordered.toPrefix(bytes, inclusive).containsKey(stored)))
                            .as("key %s, prefix %s, variant %d", key, prefix, variant)
                            .isEqualTo(
                                    key.startsWith(prefix)
                                            ? List.of(inclusive, inclusive)
                                            : List.of(follows, !follows));
                }
            }
        }
    }

    private StoreMap<Long, Long> numbers(int count) {
        StoreMap<Long, Long> numbers = StoreMap.of(store, KeySpace.named("n"), Codec.longs(), Codec.longs());
        LongStream.range(0, count).forEach(number -> numbers.set(number, number));
        return numbers;
    }
}
