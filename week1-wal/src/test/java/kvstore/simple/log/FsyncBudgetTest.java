package kvstore.simple.log;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvstore.Durability;
import kvstore.io.Disk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Budget;
import kvstore.simple.BatchWriter;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.check.FsyncWorkload;
import kvstore.simple.check.FsyncWorkload.Call;
import kvstore.simple.map.SimpleMapFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

class FsyncBudgetTest {
    private static final Budget BUDGET = new Budget(FsyncWorkload.UNIT, FsyncWorkload.LIMIT, FsyncWorkload.TUNED);
    private static final int THREADS = 4;
    private static final int WRITES_PER_THREAD = 200;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final FsyncWorkload workload = new FsyncWorkload(disk);
    private final Object storeLock = new Object();

    @Test
    void powerCutLosesNoAcknowledgedWriteAndSplitsNoBatch() throws IOException {
        int start;
        try (ManagedStore store = open(workload.disk())) {
            start = disk.operationCount();
            workload.run(writerOf(store));
        }

        for (int cut = start; cut <= disk.operationCount(); cut++) {
            for (CrashState state : disk.history().statesAfter(cut, 1)) {
                try (ManagedStore store = open(state.disk())) {
                    List<KeyValue> survivors = store.scan(Bytes.EMPTY).toList();
                    for (Call call : workload.calls()) {
                        boolean isRequired =
                                call.diskOperations() <= cut || !Collections.disjoint(survivors, call.batch());
                        assertThat(!isRequired || survivors.containsAll(call.batch()))
                                .withFailMessage(() -> "lost all or part of " + call.batch() + ": " + state.describe())
                                .isTrue();
                    }
                }
            }
        }
    }

    @Test
    void failedFsyncFailsEveryWriteThatWaitedForIt() throws IOException {
        try (ManagedStore store = open(workload.disk())) {
            disk.inject(Fault.at(2).on(OperationKind.FORCE));
            workload.runRound(writerOf(store), 0);
            disk.clearFaults();

            List<Throwable> failures = workload.calls().stream()
                    .flatMap(call -> call.failure().stream())
                    .toList();
            assertThat(failures.size())
                    .as("writes that failed, when only the first writer's fsync succeeded")
                    .isEqualTo(FsyncWorkload.WRITERS - 1);
            assertThat(failures).hasOnlyElementsOfType(IOException.class);
        }
    }

    @Test
    void uncheckedExceptionFailsItsWritesAndBlocksNoLaterOne() throws IOException {
        AtomicInteger allowedCalls = new AtomicInteger(1);
        try (ManagedStore store = open(workload.disk())) {
            BatchWriter writer = GroupCommit.around(batch -> {
                synchronized (storeLock) {
                    if (allowedCalls.getAndDecrement() <= 0) {
                        throw new IllegalStateException("the test makes the store throw an unchecked exception");
                    }
                    store.write(batch);
                }
            });
            workload.runRound(writer, 0);
            allowedCalls.set(FsyncWorkload.WRITERS);
            workload.runRound(writer, 1);

            assertThat(workload.calls().stream()
                            .filter(call -> call.failure().isPresent())
                            .count())
                    .as("writes that failed, when the store threw for fifteen writers and then worked again")
                    .isEqualTo(FsyncWorkload.WRITERS - 1);
        }
    }

    @Test
    void concurrentWritesAreAppliedOnceAndInOrder() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (ManagedStore store = open(disk)) {
            BatchWriter writer = writerOf(store);
            List<Callable<Boolean>> tasks = IntStream.range(0, THREADS)
                    .<Callable<Boolean>>mapToObj(thread -> () -> readsOwnWrites(store, writer, "key" + thread))
                    .toList();

            for (Future<Boolean> result : threads.invokeAll(tasks)) {
                assertThat(result.get())
                        .as("each get returns the thread's last write")
                        .isTrue();
            }
            assertThat(store.picture().log().lastOperation())
                    .as("operations in the log")
                    .isEqualTo(2 * THREADS * WRITES_PER_THREAD);
        } finally {
            threads.shutdown();
        }
    }

    /** The JVM counts each sleep and each wait of a thread. A design with a thread of its own must make callers wait. */
    @Test
    void loneWriterDoesNotWaitForOthers() throws IOException {
        Thread caller = Thread.currentThread();
        List<Long> waits = new CopyOnWriteArrayList<>();
        try (ManagedStore store = open(disk)) {
            BatchWriter writer = GroupCommit.around(batch -> {
                store.write(batch);
                if (Thread.currentThread().equals(caller)) {
                    waits.add(ManagementFactory.getThreadMXBean()
                            .getThreadInfo(caller.threadId())
                            .getWaitedCount());
                }
            });

            writer.write(List.of(put("a", "1")));
            writer.write(List.of(put("a", "2")));
        }

        assertThat(Set.copyOf(waits).size())
                .withFailMessage("a writer slept or waited between two writes, although no other thread was writing")
                .isLessThanOrEqualTo(1);
    }

    @Test
    void fsyncsPerWriteAreWithinTheBudget(TestReporter reporter) throws IOException {
        try (ManagedStore store = open(workload.disk())) {
            BUDGET.check(reporter, workload.run(writerOf(store)));
        }
    }

    private boolean readsOwnWrites(ManagedStore store, BatchWriter writer, String key) throws IOException {
        for (int i = 0; i < WRITES_PER_THREAD; i++) {
            KeyValue latest = put(key, "value" + i);
            writer.write(List.of(tombstone(key), latest));
            synchronized (storeLock) {
                if (!latest.equals(new KeyValue(bytes(key), store.get(bytes(key))))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Connects the group commit to the store as {@code kv} does. */
    private BatchWriter writerOf(ManagedStore store) {
        return GroupCommit.around(batch -> {
            synchronized (storeLock) {
                store.write(batch);
            }
        });
    }

    private static ManagedStore open(Disk on) throws IOException {
        return ManagedStore.open(new SimpleMapFactory(), DATA, on, Long.MAX_VALUE, Durability.SYNC);
    }
}
