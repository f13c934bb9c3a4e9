package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.base.BackgroundWork;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreEvent.CompactionBegun;
import kvstore.watch.StoreEvent.CompactionEnded;
import kvstore.watch.StoreEvent.WorkGivenUp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests closing the store while a compaction is in progress. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CompactionCutOffTest {
    private static final int MEMTABLE_BYTES = 256 << 10;

    private final List<StoreEvent> events = new CopyOnWriteArrayList<>();

    @Test
    void compactionAbortedByCloseIsReportedAsAbandoned() throws Exception {
        closeDuringCompactionOfTablesOf(MEMTABLE_BYTES);

        assertThat(events.stream().filter(CompactionBegun.class::isInstance)).hasSize(1);
        assertThat(events).noneMatch(CompactionEnded.class::isInstance);
        assertThat(events)
                .contains(new WorkGivenUp("compaction", "the compaction was aborted because the store is closing"));
    }

    @Test
    @LongTest
    void closingFinishesACompactionThatHasLessThanAMemtableLeft() throws Exception {
        closeDuringCompactionOfTablesOf(MEMTABLE_BYTES / 5);

        assertThat(events.stream().filter(CompactionBegun.class::isInstance)).hasSize(1);
        assertThat(events.stream().filter(CompactionEnded.class::isInstance)).hasSize(1);
        assertThat(events).noneMatch(WorkGivenUp.class::isInstance);
    }

    /** Creates four tables and closes the store as soon as their compaction starts. */
    private void closeDuringCompactionOfTablesOf(int bytes) throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        Thread closer = Thread.currentThread();
        StoreOptions options = StoreOptions.defaults()
                .withDisk(new SimulatedDisk())
                .withDurability(Durability.OS)
                .withMemtableBytes(MEMTABLE_BYTES)
                .withTables(TableOptions.DEFAULTS.withCompression(Compression.NONE))
                .withListener(event -> {
                    events.add(event);
                    if (event instanceof CompactionBegun) {
                        begun.countDown();
                        while (!waitsForCompaction(closer)) { // by then the stop has been requested
                            LockSupport.parkNanos(100_000);
                        }
                    }
                });
        KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/store"), options);
        for (int table = 0; table < 4; table++) {
            for (int i = 0; i < 4; i++) {
                store.put(("key" + i).getBytes(UTF_8), new byte[bytes / 4]);
            }
            store.flush();
        }
        assertThat(begun.await(20, SECONDS)).as("a compaction has begun").isTrue();
        store.close();
    }

    private static boolean waitsForCompaction(Thread closer) {
        return Stream.of(closer.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(BackgroundWork.class.getName())
                        && frame.getMethodName().equals("awaitEnd"));
    }
}
