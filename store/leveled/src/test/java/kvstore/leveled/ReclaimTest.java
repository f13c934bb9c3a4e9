package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.CompactionStrategy;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deleted and expired keys stop costing space and time without a manual compaction. */
class ReclaimTest {
    private static final int KEYS = 100;
    private static final int VALUE_BYTES = 10_000;

    private final AtomicLong millis = new AtomicLong(1_000_000);
    private final StoreOptions options = StoreOptions.defaults()
            .withDisk(new SimulatedDisk())
            .withMemtableBytes(4 << 20)
            .withTimeSource(new TimeSource() {
                @Override
                public long wallMillis() {
                    return millis.get();
                }

                @Override
                public long steadyNanos() {
                    return millis.get() * 1_000_000;
                }

                @Override
                public void sleep(long duration) {
                    millis.addAndGet(duration);
                }
            });

    @ParameterizedTest
    @EnumSource
    void expiredEntriesOfAnEarlierProcessAreDroppedAndTheOthersKept(CompactionStrategy strategy) throws Exception {
        try (KeyValueStore store = open(options.withCompaction(strategy))) {
            for (int i = 0; i < KEYS; i++) {
                store.put(key(i), value(i), Duration.ofDays(i < 10 ? 100 : 1));
            }
            store.flush();
        }
        millis.addAndGet(Duration.ofDays(2).toMillis());

        try (KeyValueStore store = open(options.withCompaction(strategy))) {
            Eventually.isTrue(() -> stat(store, "table_entries") == 10);
            assertThat(store.get(key(9))).isEqualTo(value(9));
        }
    }

    @Test
    void droppingAnExpiredEntryDoesNotUncoverAnOlderValue() throws Exception {
        try (KeyValueStore store = open(options)) {
            store.put(key(0), value(0));
            store.compact(KeyRange.all());
            for (int i = 0; i < KEYS; i++) {
                store.put(key(i), value(i), Duration.ofDays(1));
            }
            store.flush();
            millis.addAndGet(Duration.ofDays(2).toMillis());

            Eventually.isTrue(() -> stat(store, "table_entries") == 0);
            assertThat(store.get(key(0))).isNull();
        }
    }

    @Test
    void anIdleStoreFreesTheSpaceOfAFewLargeDeletedValues() throws Exception {
        try (KeyValueStore store = open(options)) {
            for (int i = 0; i < KEYS; i++) {
                store.put(key(i), value(i));
            }
            store.compact(KeyRange.all());
            for (int i = 0; i < KEYS; i++) {
                store.delete(key(i));
            }

            Eventually.isTrue(() -> stat(store, "table_size") == 0);
        }
    }

    @Test
    @LongTest
    void smallDeletesAfterAPauseFreeTheSpaceOfLargeValues() throws Exception {
        try (KeyValueStore store = open(options.withMemtableBytes(1_500_000))) {
            for (int i = 0; i < 2 * KEYS; i++) {
                store.put(key(i), value(i));
            }
            Eventually.isTrue(() -> stat(store, "table_entries") == 2 * KEYS); // the idle flush has run
            for (int i = 0; i < 2 * KEYS; i++) {
                store.delete(key(i));
            }

            Eventually.isTrue(() -> stat(store, "table_size") == 0);
        }
    }

    @Test
    void repeatedScansDoNotReadLeadingTombstonesAgain() throws IOException {
        try (KeyValueStore store = open(options.withoutCompaction())) {
            for (int i = 0; i < KEYS; i++) {
                store.delete(key(i));
            }
            store.flush();
            store.put(key(KEYS), value(0));
            assertThat(firstKey(store)).isEqualTo(firstKey(store));
            long blocks = stat(store, "cache_hits") + stat(store, "cache_misses");

            assertThat(firstKey(store)).isEqualTo(key(KEYS));
            assertThat(stat(store, "cache_hits") + stat(store, "cache_misses")).isEqualTo(blocks);
        }
    }

    @Test
    void repeatedScansSkipTheTombstonesAfterAnExpiredKey() throws IOException {
        try (KeyValueStore store = open(options.withoutCompaction())) {
            for (int i = 1; i < 5000; i++) {
                store.delete(key(i));
            }
            store.flush();
            store.write(new WriteBatch().put(key(0), value(0), store.time().minusMillis(1)));
            store.put(key(5000), value(0));
            assertThat(firstKey(store)).isEqualTo(firstKey(store));
            long blocks = stat(store, "cache_hits") + stat(store, "cache_misses");

            assertThat(firstKey(store)).isEqualTo(key(5000));

            assertThat(stat(store, "cache_hits") + stat(store, "cache_misses")).isEqualTo(blocks + 1);
        }
    }

    private static byte[] firstKey(KeyValueStore store) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            return cursor.key();
        }
    }

    private static long stat(KeyValueStore store, String name) {
        return store.stats().value(name).orElseThrow();
    }

    private static KeyValueStore open(StoreOptions options) throws IOException {
        return StorageEngine.named("leveled").open(Path.of("/data"), options);
    }

    private static byte[] key(int number) {
        return Integer.toString(10_000 + number).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }
}
