package kvstore.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import kvstore.Durability;
import kvstore.LocalStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many stores in one process. */
@Timeout(1_200)
@LongTest
class StoreResourcesIT {
    private static final StorageEngine ENGINE = StorageEngine.named("leveled");
    private static final int MIB = 1 << 20;
    private static final int THREADS = 2;

    /** The shared memory plus a small allowance for each of a hundred stores, whichever store holds the rest. */
    private static final long MAX_BYTES = 8 * MIB + 100 * (32 << 10);

    private final StoreResources resources = StoreResources.create(4 * MIB, 8 * MIB, THREADS);
    private final StoreOptions options = StoreOptions.defaults()
            .withDurability(Durability.NONE)
            .withDisk(new SimulatedDisk())
            .withResources(resources);

    @Test
    void aHundredStoresKeepToTheThreadsAndTheMemoryThatTheyShare() throws IOException {
        long before = threads();
        List<LocalStore> stores = openHundred(options);

        long most = 0;
        for (int round = 0; round < 60; round++) {
            for (LocalStore store : stores) {
                write(store, round, 50);
                most = Math.max(most, resources.memtableBytes());
            }
        }

        assertThat(threads())
                .as("threads; some of other tests may end meanwhile")
                .isLessThanOrEqualTo(before);
        assertThat(most).isBetween(4L * MIB, MAX_BYTES);
        for (LocalStore store : stores) {
            assertThat(store.lastOperation()).isEqualTo(60 * 50);
            assertThat(store.get(key(59, 49))).hasSize(100);
            store.close();
        }
        assertThat(resources.memtableBytes()).isZero();
    }

    @Test
    void storesThatCannotBeFlushedTakeNoMoreThanTheMemoryThatTheyShareAndALittleEach() throws IOException {
        CountDownLatch answers = new CountDownLatch(1);
        StoreListener hangs = event -> {
            if (event instanceof StoreEvent.FlushBegun) {
                awaitUninterruptibly(answers);
            }
        };
        List<LocalStore> stores = openHundred(options.withListener(hangs));

        for (int round = 0; round < 100; round++) {
            for (LocalStore store : stores) {
                store.tryWrite(batch(round, 50));
            }
        }

        assertThat(resources.memtableBytes()).isBetween(4L * MIB, MAX_BYTES);
        answers.countDown();
        for (LocalStore store : stores) {
            store.close();
        }
    }

    @Test
    void aStoreWhoseDiskDoesNotAnswerDoesNotStopTheOthers() throws IOException {
        CountDownLatch answers = new CountDownLatch(1);
        StoreListener hangs = event -> {
            if (event instanceof StoreEvent.FlushBegun) {
                awaitUninterruptibly(answers);
            }
        };
        try (LocalStore hanging = open("hanging", options.withListener(hangs));
                LocalStore other = open("other", options)) {
            int written = 0;
            while (hanging.tryWrite(batch(written, 50))) {
                written++;
            }
            assertThat(resources.memtableBytes()).isLessThan(6 * MIB);

            for (int round = 0; round < 10_000; round++) {
                write(other, round, 20); // 20 MB in total, more than the memory budget
            }

            assertThat(other.flushedOperation()).isPositive();
            assertThat(hanging.flushedOperation()).isZero();
            answers.countDown();
            hanging.flush();
            assertThat(hanging.flushedOperation()).isEqualTo(50L * written);
        }
    }

    @Test
    void idleStoreReleasesItsMemoryToOthers() throws Exception {
        try (LocalStore quiet = open("quiet", options);
                LocalStore second = open("second", options);
                LocalStore third = open("third", options)) {
            write(quiet, 0, 10_000);
            write(second, 0, 9_000);
            assertThat(quiet.flushedOperation()).isZero();

            write(third, 0, 9_000); // now memory is low, and the idle store has the largest memtable

            Eventually.isTrue(() -> quiet.flushedOperation() > 0);
            assertThat(quiet.get(key(0, 9_999))).hasSize(100);
        }
    }

    @Test
    void aStoreThatIsClosedLeavesNothingInTheSharedCache() throws IOException {
        try (LocalStore first = open("first", options)) {
            try (LocalStore second = open("second", options)) {
                write(second, 0, 1000);
                second.flush();
                assertThat(second.get(key(0, 0))).hasSize(100);
                assertThat(first.stats().value("cache_size").orElseThrow()).isPositive();
            }

            assertThat(first.stats().value("cache_size").orElseThrow()).isZero();
            assertThat(first.stats().value("cache_pinned").orElseThrow()).isZero();
        }
    }

    @Test
    void theResourcesOfOpenStoresAreNotClosed() throws IOException {
        try (LocalStore store = open("store", options)) {
            assertThatThrownBy(resources::close).isInstanceOf(IllegalStateException.class);
            write(store, 0, 10);
            store.flush();
        }

        resources.close();

        assertThatThrownBy(() -> open("store", options)).isInstanceOf(IllegalStateException.class);
    }

    private static List<LocalStore> openHundred(StoreOptions options) throws IOException {
        List<LocalStore> stores = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            stores.add(open("store" + i, options));
        }
        return stores;
    }

    private static LocalStore open(String name, StoreOptions options) throws IOException {
        return (LocalStore) ENGINE.open(Path.of("/data", name), options);
    }

    private static void write(LocalStore store, int round, int count) throws IOException {
        store.write(batch(round, count));
    }

    private static WriteBatch batch(int round, int count) {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < count; i++) {
            batch.put(key(round, i), new byte[100]);
        }
        return batch;
    }

    private static byte[] key(int round, int i) {
        return ("key" + round + "/" + i).getBytes(UTF_8);
    }

    /** Returns the number of store threads. */
    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("kvstore-flush")
                        || thread.getName().startsWith("kvstore-compact"))
                .count();
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
