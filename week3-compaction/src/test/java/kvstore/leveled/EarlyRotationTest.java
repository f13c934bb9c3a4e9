package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.directory.FileNames;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A compaction rotates the log before it deletes large inputs, so that no writer has to do that during the deletion. */
class EarlyRotationTest {
    private static final int MEMTABLE_MIB = 32;
    private static final int LARGE_INPUT_MIB = (int) (LevelTables.SLOW_DELETION_BYTES >> 20);

    /** Enough for a compaction to start when the store opens. */
    private static final int INPUT_TABLES = 4;

    @TempDir
    Path directory;

    @Test
    void halfFullLogIsRotatedBeforeLargeInputsAreDeleted() throws IOException {
        assertThat(rotatesBeforeDeleting(Durability.OS, LARGE_INPUT_MIB, MEMTABLE_MIB / 2))
                .isTrue();
    }

    @Test
    void logWithEnoughSpaceIsNotRotated() throws IOException {
        assertThat(rotatesBeforeDeleting(Durability.OS, LARGE_INPUT_MIB, MEMTABLE_MIB / 4))
                .isFalse();
    }

    @Test
    void smallCompactionRotatesNoLog() throws IOException {
        assertThat(rotatesBeforeDeleting(Durability.OS, INPUT_TABLES, MEMTABLE_MIB / 2))
                .isFalse();
    }

    @Test
    void storeWithoutLogKeepsItsMemtable() throws IOException {
        assertThat(rotatesBeforeDeleting(Durability.NONE, LARGE_INPUT_MIB, MEMTABLE_MIB / 2))
                .isFalse();
    }

    /** Merges tables, writes during the merge, and returns whether the memtable is frozen while they still exist. */
    private boolean rotatesBeforeDeleting(Durability durability, int inputMib, int writtenMib) throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDurability(durability)
                .withMemtableBytes(MEMTABLE_MIB << 20)
                .withTables(TableOptions.DEFAULTS.withCompression(Compression.NONE));
        try (KeyValueStore store = new LeveledEngine().open(directory, options.withoutCompaction())) {
            for (int table = 0; table < INPUT_TABLES; table++) {
                write(store, inputMib / INPUT_TABLES);
                store.flush();
            }
        }
        Path input = directory.resolve(FileNames.table(0));
        CompletableFuture<KeyValueStore> opened = new CompletableFuture<>();
        CompletableFuture<StoreEvent> compacted = new CompletableFuture<>();
        AtomicBoolean rotated = new AtomicBoolean();
        StoreListener listener = event -> {
            if (event instanceof StoreEvent.CompactionBegun && Files.exists(input)) {
                write(opened.join(), writtenMib);
            } else if (event instanceof StoreEvent.MemtableFrozen && Files.exists(input)) {
                rotated.set(true);
            } else if (event instanceof StoreEvent.CompactionEnded || event instanceof StoreEvent.WorkGivenUp) {
                compacted.complete(event);
            }
        };
        try (KeyValueStore store = new LeveledEngine().open(directory, options.withListener(listener))) {
            opened.complete(store);
            assertThat(compacted).succeedsWithin(Duration.ofMinutes(1));
        }
        assertThat(input).doesNotExist();
        return rotated.get();
    }

    private static void write(KeyValueStore store, int mib) {
        try {
            for (byte key = 0; key < mib; key++) {
                store.put(new byte[] {key}, new byte[1 << 20]);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
