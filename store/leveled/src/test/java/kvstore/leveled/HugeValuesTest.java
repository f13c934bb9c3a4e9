package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.Compression;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.base.LargeBuffers;
import kvstore.base.MemoryPlan;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cursor over tables that each have a value too large to keep in memory while the other tables are read. */
class HugeValuesTest {
    private static final int TABLES = 5;
    private static final int VALUE_BYTES = (int) MemoryPlan.OF_PROCESS.maxIdleBlockBytes() + 1;

    /** Refuses every second allocation, so each read also has to survive a failure. */
    private static final class Account implements LargeBuffers.Account {
        private boolean refuses;
        private long retainedBytes;
        private long peakBytes;

        @Override
        public void allocating(int bytes) {
            refuses = !refuses;
            if (refuses) {
                throw new UnsupportedOperationException("refused");
            }
        }

        @Override
        public void retained(long growthBytes) {
            retainedBytes += growthBytes;
            peakBytes = Math.max(peakBytes, retainedBytes);
        }
    }

    @ParameterizedTest
    @CsvSource({"NONE, false", "NONE, true", "LZ4, false", "LZ4, true"})
    void cursorHoldsOneBlockAtATimeAndMissesNoEntry(
            Compression compression, boolean descending, @TempDir Path directory) throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDurability(Durability.NONE)
                .withCompacting(false)
                .withBlockCacheBytes(0)
                .withTables(TableOptions.DEFAULTS.withCompression(compression));
        StorageEngine engine = StorageEngine.named("leveled");
        List<String> expected = new ArrayList<>();
        try (KeyValueStore store = engine.open(directory, options)) {
            for (byte table = 0; table < TABLES; table++) {
                // Each table hides the last one's version of key 1, and has small entries before its huge one.
                store.put(new byte[] {1}, new byte[] {table});
                store.put(new byte[] {2, table}, new byte[] {table});
                store.put(new byte[] {3, table}, hugeValue(table));
                store.flush();
                expected.add(describe(new byte[] {2, table}, new byte[] {table}));
                expected.add(describe(new byte[] {3, table}, hugeValue(table)));
            }
            expected.add(describe(new byte[] {1}, new byte[] {TABLES - 1}));
            expected.sort(null);
            Account account = new Account();

            List<String> found =
                    ScopedValue.where(LargeBuffers.ACCOUNT, account).call(() -> scan(store, descending));

            assertThat(descending ? found.reversed() : found).isEqualTo(expected);
            assertThat(account.peakBytes).isBetween((long) VALUE_BYTES, 2L * VALUE_BYTES);
            assertThat(account.retainedBytes).isZero();
        }
        try (KeyValueStore store = engine.open(directory, options.withCompacting(true))) {
            store.compact(KeyRange.all());
            assertThat(scan(store, false)).isEqualTo(expected);
        }
    }

    private static List<String> scan(KeyValueStore store, boolean descending) throws IOException {
        List<String> found = new ArrayList<>();
        try (Cursor cursor = descending ? store.scanReverse(KeyRange.all()) : store.scan(KeyRange.all())) {
            while (nextWithRetries(cursor)) {
                found.add(describe(cursor.key(), cursor.value()));
            }
        }
        return found;
    }

    private static boolean nextWithRetries(Cursor cursor) throws IOException {
        while (true) {
            try {
                return cursor.next();
            } catch (UnsupportedOperationException _) {
                // The account admits the next attempt.
            }
        }
    }

    private static byte[] hugeValue(byte content) {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, content);
        return value;
    }

    private static String describe(byte[] key, byte[] value) {
        return Arrays.toString(key) + ": " + value.length + " bytes with hash " + Arrays.hashCode(value);
    }
}
