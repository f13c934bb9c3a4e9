package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kvstore.CorruptionException;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.TableOptions;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a multi-get returns what single gets return, with fewer reads. */
class MultiGetTest {
    /** With the smallest blocks, a table of all keys has several partitions and filter pages. */
    private static final int KEYS = 5_000;

    private final AtomicLong millis = new AtomicLong(1_800_000_000_000L);
    private final AtomicInteger reads = new AtomicInteger();
    private volatile int failingRead = -1;
    private volatile int corruptRead = -1;

    @ParameterizedTest
    @CsvSource({"leveled, 0", "leveled, 100000", "leveled, 10000000", "lsm, 0"})
    void multiGetEqualsSingleGets(String engine, long cacheBytes) throws IOException {
        String where = "seed " + Setting.seed();
        Random random = new Random(Setting.seed());
        try (KeyValueStore store = filled(engine, options(cacheBytes).withMemtableBytes(32 << 10))) {
            for (int round = 0; round < 10; round++) {
                try (Snapshot before = store.snapshot()) {
                    for (int step = 0; step < 300; step++) {
                        change(store, random);
                    }
                    List<byte[]> keys = someKeys(random);

                    assertEqualsSingleGets(store, keys, where);
                    assertEqualsSingleGets(before, keys, where);
                    try (StoreTransaction transaction = store.beginTransaction()) {
                        transaction.put(keys.getFirst(), key(round));
                        transaction.delete(keys.getLast());
                        assertEqualsSingleGets(transaction, keys, where);
                    }
                }
            }
        }
    }

    private void change(KeyValueStore store, Random random) throws IOException {
        int number = random.nextInt(KEYS);
        byte[] value = Arrays.copyOf(key(random.nextInt(KEYS)), random.nextInt(40));
        int kind = random.nextInt(200);
        if (kind == 0) {
            store.flush();
        } else if (kind < 3) {
            store.deleteRange(KeyRange.of(key(number), key(number + 1 + random.nextInt(100))));
        } else if (kind < 6) {
            millis.addAndGet(Duration.ofHours(2).toMillis());
        } else if (kind < 40) {
            store.delete(key(number));
        } else if (kind < 90) {
            store.put(key(number), value, Duration.ofHours(1 + 2L * random.nextInt(10)));
        } else {
            store.put(key(number), value);
        }
    }

    /** Returns dense or sparse keys, with duplicates and keys that were never written. */
    private static List<byte[]> someKeys(Random random) {
        int span = random.nextBoolean() ? 300 : KEYS + 100;
        int first = random.nextInt(KEYS + 101 - span) - 50;
        return random.ints(400, first, first + span).mapToObj(MultiGetTest::key).toList();
    }

    private static void assertEqualsSingleGets(Reader reader, List<byte[]> keys, String where) throws IOException {
        List<byte @Nullable []> single = new ArrayList<>();
        for (byte[] key : keys) {
            single.add(reader.get(key));
        }

        assertThat(reader.getAll(keys).toArray()).as(where).isEqualTo(single.toArray());
    }

    @Test
    void keysShareTheReadsOfPagesPartitionsAndBlocks() throws IOException {
        try (KeyValueStore store = filled("leveled", options(0))) {
            List<byte[]> keys = new ArrayList<>(range(1_000));
            Collections.shuffle(keys, new Random(1));
            reads.set(0);

            assertThat(store.getAll(keys).toArray()).isEqualTo(keys.toArray());

            assertThat(reads).hasValueBetween(1, keys.size() / 10); // single gets take three reads each
        }
    }

    /** Keys that differ only beyond the sorted bytes stay in the caller's order, and return to earlier blocks. */
    @ParameterizedTest
    @CsvSource({"0", "1000000"})
    void keysThatTheSortCannotOrderAreFound(long cacheBytes) throws IOException {
        try (KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/data"), options(cacheBytes))) {
            List<byte[]> keys = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                keys.add((i % 2 + " long shared prefix " + i).getBytes(UTF_8));
                store.put(keys.getLast(), keys.getLast());
            }
            store.flush();
            new Random(1).ints(3_000, 0, 1_000).forEach(i -> keys.add(keys.get(i)));

            assertThat(store.getAll(keys).toArray()).isEqualTo(keys.toArray());
        }
    }

    @Test
    void duplicateKeysGetSeparateArrays() throws IOException {
        try (KeyValueStore store = filled("leveled", options(0))) {
            List<byte @Nullable []> values = store.getAll(List.of(key(1), key(1)));

            assertThat(values.getFirst()).isEqualTo(values.getLast()).isNotSameAs(values.getLast());
        }
    }

    @Test
    void everyFailedOrCorruptReadFailsTheCallButNotItsRetry() throws IOException {
        try (KeyValueStore store = filled("leveled", options(0))) {
            List<byte[]> keys = range(100);
            var _ = store.getAll(keys); // reads the table's root, which stays in memory
            reads.set(0);
            var _ = store.getAll(keys);
            int count = reads.get();
            assertThat(count).isGreaterThan(3);

            for (int read = 1; read <= count; read++) {
                failingRead = reads.get() + read;
                assertThatThrownBy(() -> store.getAll(keys)).hasMessage("injected");
                corruptRead = reads.get() + read;
                assertThatThrownBy(() -> store.getAll(keys)).isInstanceOf(CorruptionException.class);
                assertThat(store.getAll(keys)).containsExactlyElementsOf(keys);
            }
        }
    }

    @Test
    void invalidKeyIsRejected() throws IOException {
        try (KeyValueStore store = filled("leveled", options(0))) {
            assertThatThrownBy(() -> store.getAll(List.of(key(1), new byte[0])))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private StoreOptions options(long cacheBytes) {
        return StoreOptions.defaults()
                .withDisk(new WatchedDisk())
                .withDurability(Durability.NONE)
                .withClock(() -> Instant.ofEpochMilli(millis.get()))
                .withBlockCacheBytes(cacheBytes)
                .withTables(TableOptions.DEFAULTS.withBlockBytes(TableOptions.MIN_BLOCK_BYTES));
    }

    /** Returns a store in which each key is its own value. */
    private static KeyValueStore filled(String engine, StoreOptions options) throws IOException {
        KeyValueStore store = StorageEngine.named(engine).open(Path.of("/data"), options);
        for (byte[] key : range(KEYS)) {
            store.put(key, key);
        }
        store.flush();
        if (engine.equals("leveled")) {
            store.compact(KeyRange.all());
        }
        return store;
    }

    private static List<byte[]> range(int count) {
        return IntStream.range(0, count).mapToObj(MultiGetTest::key).toList();
    }

    private static byte[] key(int number) {
        return ("key" + (100_000 + number)).getBytes(UTF_8);
    }

    /** Counts the reads of tables, and fails or corrupts the chosen ones. */
    private final class WatchedDisk extends ForwardingDisk {
        WatchedDisk() {
            super(SimulatedDisk.withoutHistory());
        }

        @Override
        public ReadFile openImmutable(Path path) throws IOException {
            ReadFile file = super.openImmutable(path);
            return new ReadFile() {
                @Override
                public void read(long position, byte[] bytes, int offset, int length) throws IOException {
                    int number = reads.incrementAndGet();
                    if (number == failingRead) {
                        throw new IOException("injected");
                    }
                    file.read(position, bytes, offset, length);
                    if (number == corruptRead) {
                        bytes[offset] ^= 1;
                    }
                }

                @Override
                public long size() throws IOException {
                    return file.size();
                }

                @Override
                public void close() throws IOException {
                    file.close();
                }
            };
        }
    }
}
