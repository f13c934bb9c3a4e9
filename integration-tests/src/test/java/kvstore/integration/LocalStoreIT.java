package kvstore.integration;

import static kvstore.integration.Engines.bytes;
import static kvstore.integration.Engines.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.CheckpointMode;
import kvstore.Durability;
import kvstore.LocalStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.WritesStoppedException;
import kvstore.directory.FileNames;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.GateTest;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The API for callers with their own log: operation numbers, asynchronous flushes and exact copies. */
@ParameterizedClass
@ValueSource(strings = {"lsm", "leveled"})
@Timeout(1_200)
class LocalStoreIT {
    private static final Path STORE = Path.of("/data");
    private static final Path COPY = Path.of("/copy");

    private final StorageEngine engine;
    private final SimulatedDisk disk = new SimulatedDisk();

    LocalStoreIT(String name) {
        this.engine = StorageEngine.named(name);
    }

    @ParameterizedTest
    @EnumSource
    void operationsAreNumberedInTheOrderOfTheirBatches(Durability durability) throws IOException {
        try (LocalStore store = open(options().withDurability(durability))) {
            assertThat(store.lastOperation()).isZero();
            store.write(new WriteBatch()
                    .put(bytes("a"), bytes("1"))
                    .put(bytes("a"), bytes("2"))
                    .delete(bytes("b")));
            assertThat(store.lastOperation()).isEqualTo(3);
            assertThat(store.flushedOperation()).isZero();
            store.flush();
            assertThat(store.flushedOperation()).isEqualTo(3);
            store.put(bytes("c"), bytes("1"));
        }

        try (LocalStore store = open(options().withDurability(durability))) {
            assertThat(store.lastOperation()).isEqualTo(4);
            assertThat(store.flushedOperation()).isEqualTo(durability == Durability.NONE ? 4 : 3);
        }
    }

    @Test
    @DisplayName(
            "P2: without a log, a power loss leaves at least what was reported as flushed, and a prefix of the batches")
    @GateTest
    void whatIsReportedAsFlushedSurvivesAPowerLossWithoutALog() throws Exception {
        List<Long> reported = new ArrayList<>();
        List<Integer> moments = new ArrayList<>();
        try (LocalStore store = open(options().withDurability(Durability.NONE))) {
            for (int round = 1; round <= 4; round++) {
                writeNumbered(store, 10);
                reported.add(store.flushAsync().get());
                moments.add(disk.operationCount());
                writeNumbered(store, 3);
            }
        }

        for (int i = 0; i < moments.size(); i++) {
            int end = i + 1 < moments.size() ? moments.get(i + 1) : disk.operationCount();
            for (int moment = moments.get(i); moment <= end; moment++) {
                for (CrashState state : disk.history().statesAfter(moment, 1)) {
                    try (LocalStore store = open(options().withDisk(state.disk()))) {
                        assertThat(lastNumberIn(store)).as(state::describe).isGreaterThanOrEqualTo(reported.get(i));
                        assertHoldsExactly(store, store.lastOperation());
                    }
                }
            }
        }
    }

    @Test
    void flushAsyncWaitsForNothingAndHoldsUpNoWriter() throws Exception {
        HeldFlushes held = new HeldFlushes();
        try (LocalStore store = open(options().withListener(held))) {
            writeNumbered(store, 1);
            CompletableFuture<Long> first = store.flushAsync();
            held.awaitBegun();

            List<CompletableFuture<Long>> more = new ArrayList<>();
            for (int i = 0; i < 5; i++) { // exceeds the limit on frozen memtables
                writeNumbered(store, 1);
                more.add(store.flushAsync());
            }

            assertThat(first).isNotDone();
            assertThat(more).noneMatch(CompletableFuture::isDone);
            held.release();
            assertThat(first.get()).isPositive();
            assertThat(more.get(4).get()).isEqualTo(store.lastOperation());
            assertThat(store.flushAsync().get()).isEqualTo(store.flushedOperation());
        }
    }

    @Test
    void flushRequestsCompleteDuringConcurrentWrites() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        try (LocalStore store = open(options().withDurability(Durability.NONE))) {
            List<FutureTask<Boolean>> writers = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                byte[] key = bytes("writer" + i);
                writers.add(inThread(() -> {
                    while (!done.get()) {
                        store.put(key, key);
                    }
                }));
            }

            for (int i = 0; i < 200; i++) {
                long before = store.lastOperation();
                assertThat(store.flushAsync().get()).isGreaterThanOrEqualTo(before);
            }

            done.set(true);
            for (FutureTask<Boolean> writer : writers) {
                writer.get();
            }
        }
    }

    @Test
    @DisplayName("P6: a failed flush is reported to waiting callers and to later ones")
    void failedFlushCompletesItsFuturesExceptionally() throws IOException {
        LocalStore store = open(options().withDurability(Durability.NONE));
        writeNumbered(store, 1);
        disk.inject(Fault.at(1).onFile(FileNames.temporary(FileNames.table(0))).with(Fault.Effect.NO_SPACE));

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> store.flushAsync().get())
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(WritesStoppedException.class);
        }

        assertThat(store.get(bytes("number"))).isEqualTo(bytes("1"));
        assertThatThrownBy(store::close).isInstanceOf(WritesStoppedException.class);
    }

    @Test
    void closingCompletesWhatIsFlushedAndFailsTheRest() throws Exception {
        HeldFlushes held = new HeldFlushes();
        LocalStore store = open(options().withListener(held));
        List<CompletableFuture<Long>> requests = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            writeNumbered(store, 1);
            requests.add(store.flushAsync());
            held.awaitBegun();
        }

        FutureTask<Boolean> closing = inThread(store::close);
        assertThatThrownBy(() -> {
                    while (true) {
                        store.lastOperation();
                    }
                })
                .isInstanceOf(IllegalStateException.class);
        held.release();
        closing.get();

        assertThat(requests.get(0).get()).isEqualTo(1 * WIDTH);
        assertThat(requests.get(1).get()).isEqualTo(2 * WIDTH);
        assertThatThrownBy(() -> requests.get(3).get()).hasCauseInstanceOf(IllegalStateException.class);
        assertThatThrownBy(store::flushAsync).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void tryWriteReturnsAtOnceWhereWriteWouldWaitForFlushes() throws Exception {
        HeldFlushes held = new HeldFlushes();
        StoreOptions options = options().withDurability(Durability.NONE).withListener(held);
        try (LocalStore store = open(options)) {
            int accepted = 0;
            while (store.tryWrite(numbered(accepted + 1))) {
                accepted++;
            }

            assertThat(store.isBehind()).isTrue();
            assertHoldsExactly(store, accepted * WIDTH);
            held.release();
            store.flush();
            assertThat(store.isBehind()).isFalse();
            assertThat(store.tryWrite(numbered(accepted + 1))).isTrue();
            assertHoldsExactly(store, (accepted + 1) * WIDTH);
        }
    }

    @Test
    @DisplayName(
            "P15.1: a checkpoint holds exactly the operations up to the number that it returns, while writes continue")
    void aCheckpointHoldsExactlyWhatItSays() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        try (LocalStore store = open(options().withDurability(Durability.NONE).withMemtableBytes(64 << 10))) {
            FutureTask<Boolean> writer = inThread(() -> {
                for (int i = 1; !done.get(); i++) {
                    store.write(numbered(i));
                }
            });
            for (int i = 0; i < 30; i++) {
                Path copy = COPY.resolveSibling("copy" + i);
                long before = store.lastOperation();

                long last = store.exactCheckpoint(copy, CheckpointMode.HARD_LINK);

                assertThat(last).isGreaterThanOrEqualTo(before);
                try (LocalStore copied = open(copy, options())) {
                    assertHoldsExactly(copied, last);
                }
            }
            done.set(true);
            writer.get();
        }
    }

    /** The number of operations in each batch from {@link #numbered}. */
    private static final long WIDTH = 3;

    /** Returns batch <i>n</i>, counted from 1, which writes its number and a key unique to it. */
    private static WriteBatch numbered(long number) {
        return new WriteBatch()
                .put(bytes("number"), bytes(Long.toString(number)))
                .put(bytes("entry" + number), new byte[100])
                .delete(bytes("entry" + (number - 5)));
    }

    private static void writeNumbered(LocalStore store, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            store.write(numbered(store.lastOperation() / WIDTH + 1));
        }
    }

    /** Returns the sequence number of the last operation of the newest batch in the store. */
    private static long lastNumberIn(LocalStore store) throws IOException {
        byte[] number = store.get(bytes("number"));
        return number == null ? 0 : WIDTH * Long.parseLong(text(number));
    }

    private static void assertHoldsExactly(LocalStore store, long last) throws IOException {
        assertThat(store.lastOperation()).isEqualTo(last);
        assertThat(lastNumberIn(store)).isEqualTo(last);
        long number = last / WIDTH;
        for (long i = Math.max(1, number - 10); i <= number + 5; i++) {
            boolean expected = i <= number && i > number - 5;
            assertThat(store.get(bytes("entry" + i)) != null)
                    .as("entry %s of %s", i, number)
                    .isEqualTo(expected);
        }
    }

    private StoreOptions options() {
        return StoreOptions.defaults().withDisk(disk).withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES);
    }

    private LocalStore open(StoreOptions options) throws IOException {
        return open(STORE, options);
    }

    private LocalStore open(Path path, StoreOptions options) throws IOException {
        return (LocalStore) engine.open(path, options);
    }

    private interface Step {
        void run() throws IOException;
    }

    private static FutureTask<Boolean> inThread(Step step) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            step.run();
            return true;
        });
        Thread thread = new Thread(task, "caller");
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    /** Blocks every flush until it is released. */
    private static final class HeldFlushes implements StoreListener {
        private final CountDownLatch begun = new CountDownLatch(1);
        private final CountDownLatch released = new CountDownLatch(1);

        @Override
        public void happened(StoreEvent event) {
            if (event instanceof StoreEvent.FlushBegun) {
                begun.countDown();
                awaitQuietly(released);
            }
        }

        void awaitBegun() {
            awaitQuietly(begun);
        }

        void release() {
            released.countDown();
        }

        private static void awaitQuietly(CountDownLatch latch) {
            try {
                assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
