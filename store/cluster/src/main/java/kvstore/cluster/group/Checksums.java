package kvstore.cluster.group;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.state.ExtensionState;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.Checksum;
import kvstore.io.internal.BackgroundThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes checksums of this replica in the background. All replicas checksum the state at the same log index, so
 * different results mean that they have diverged.
 *
 * <p><b>Threads.</b> One thread applies entries; any thread may read.
 */
final class Checksums {
    private static final Logger LOG = LoggerFactory.getLogger(Checksums.class);
    private static final Executor WORK = BackgroundThreads.named("kvstore-checksum");

    private volatile long taken;
    private volatile long failed;
    private final AtomicLong running = new AtomicLong();
    private volatile Checksum last = Checksum.getDefaultInstance();

    /** Starts a checksum of a snapshot of the current state. */
    void take(GroupStore store, long index) throws IOException {
        taken = index;
        Snapshot data = store.everything();
        running.set(index);
        WORK.execute(() -> {
            try (data) {
                StoreIntegrity.of(store).verifyTables(); // a scan would take blocks from the cache
                last = of(data, store.extension(), index);
            } catch (IOException | IllegalStateException e) {
                if (e instanceof IOException && StoreIntegrity.corruptionIn(e).isEmpty()) {
                    failed = index;
                }
                LOG.warn("no checksum of the data as of entry {}: {}", index, e.getMessage());
            } finally {
                running.compareAndSet(index, 0);
            }
        });
    }

    private static Checksum of(Snapshot data, ExtensionState extension, long index) throws IOException {
        CRC32C checksum = new CRC32C();
        ByteBuffer lengths = ByteBuffer.allocate(2 * Integer.BYTES);
        long entries = 0;
        Predicate<byte[]> own = GroupStore.ownKeys(data);
        try (Cursor cursor = data.scan(KeyRange.all())) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                if (!own.test(key)) {
                    continue;
                }
                byte[] value = cursor.value();
                checksum.update(
                        lengths.clear().putInt(key.length).putInt(value.length).flip());
                checksum.update(key);
                checksum.update(value);
                entries += key[0] == 1 || extension.isLiveKey(key, value) ? 1 : 0; // 1 marks a user key
            }
        }
        return Checksum.newBuilder()
                .setIndex(index)
                .setEntries(entries)
                .setCrc32C((int) checksum.getValue())
                .build();
    }

    /** Returns the log index of the most recently started checksum. */
    long taken() {
        return taken;
    }

    /** Returns the log index of the newest checksum if it is still being computed, or 0. */
    long running() {
        return running.get();
    }

    /** Returns the log index of the last checksum that an I/O error has prevented, or 0. */
    long failed() {
        return failed;
    }

    /** Returns the most recently completed checksum. */
    Checksum last() {
        return last;
    }
}
