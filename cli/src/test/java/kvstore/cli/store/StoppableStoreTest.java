package kvstore.cli.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class StoppableStoreTest {
    private static final byte[] KEY = "a".getBytes(UTF_8);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final StopRequest stop = new StopRequest();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    @SuppressWarnings("NullAway.Init")
    private KeyValueStore real;

    @SuppressWarnings("NullAway.Init")
    private StoppableStore store;

    @BeforeEach
    void twoEntries() throws IOException {
        real = StorageEngine.named("leveled")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk));
        store = new StoppableStore(new SlowStore(), stop);
        store.put(KEY, KEY);
        store.put("b".getBytes(UTF_8), KEY);
    }

    /** A store whose compactions and checkpoints block until the test releases them. */
    private final class SlowStore extends ForwardingStore {
        SlowStore() {
            super(real);
        }

        @Override
        public void compact(KeyRange range) {
            waitForTheTest();
        }

        @Override
        public void checkpoint(Path directory, CheckpointMode mode) throws IOException {
            waitForTheTest();
            super.checkpoint(directory, mode);
        }

        private void waitForTheTest() {
            begun.countDown();
            try {
                mayEnd.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void rangeDeletionInBatchesStopsBeforeTheNextKey() throws IOException {
        KeyValueStore interrupted = new ForwardingStore(real) {
            @Override
            public Cursor scan(KeyRange range) throws IOException {
                stop.ask();
                return super.scan(range);
            }
        };

        assertThatThrownBy(() -> new StoppableStore(interrupted, stop, false).deleteRange(KeyRange.all()))
                .isInstanceOf(InterruptedIOException.class);
        assertThat(real.get(KEY)).isEqualTo(KEY);
    }

    @Test
    void scanStopsBeforeTheNextEntry() throws IOException {
        try (Cursor cursor = store.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            stop.ask();

            assertThatThrownBy(cursor::next).isInstanceOf(InterruptedIOException.class);
        }
    }

    @Test
    void laterWritesAreNotDone() throws IOException {
        stop.ask();
        assertThatThrownBy(() -> store.put(KEY, new byte[0])).isInstanceOf(InterruptedIOException.class);
        assertThatThrownBy(() -> store.delete(KEY)).isInstanceOf(InterruptedIOException.class);
        assertThatThrownBy(store::flush).isInstanceOf(InterruptedIOException.class);

        stop.forget();
        assertThat(store.get(KEY))
                .as("the next command works, on unchanged data")
                .isEqualTo(KEY);
    }

    @Test
    void waitingForACompactionStopsAndTheNextCommandWorks() throws Exception {
        askWhenTheWorkHasBegun();

        assertThatThrownBy(() -> store.compact(KeyRange.all()))
                .isInstanceOf(InterruptedIOException.class)
                .hasMessageContaining("continues in the background");

        stop.forget();
        assertThat(store.get(KEY)).isEqualTo(KEY);
        mayEnd.countDown();
    }

    @Test
    void closeWaitsForACheckpointInTheBackground() throws Exception {
        Path copy = Path.of("/copy");
        askWhenTheWorkHasBegun();
        assertThatThrownBy(() -> store.checkpoint(copy)).isInstanceOf(InterruptedIOException.class);

        mayEnd.countDown();
        store.close();

        assertThat(StoreLocation.of(copy, disk)).isEqualTo(StoreLocation.STORE);
    }

    @Test
    void failuresReachTheCaller() throws IOException {
        mayEnd.countDown();
        Path taken = Path.of("/data");

        assertThatThrownBy(() -> store.checkpoint(taken)).hasMessageContaining("is not empty");
    }

    private void askWhenTheWorkHasBegun() {
        Thread thread = new Thread(() -> {
            try {
                begun.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            stop.ask();
        });
        thread.start();
    }
}
