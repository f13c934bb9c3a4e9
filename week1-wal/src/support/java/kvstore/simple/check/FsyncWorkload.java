package kvstore.simple.check;

import static kvstore.simple.check.Fixtures.put;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.BatchWriter;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * The workload of week 1's budget. In each round, one writer's fsync is suspended until all other writers have called
 * the store and are blocked. They start one at a time, so the number of fsyncs does not depend on the scheduler.
 */
public final class FsyncWorkload {
    public static final String UNIT = "fsyncs per write";
    public static final double LIMIT = 0.25;
    public static final double TUNED = 0.125;
    public static final int WRITERS = 16;

    private static final int ROUNDS = 3;
    private static final int TIMEOUT_SECONDS = 20;

    /**
     * A finished call.
     *
     * @param diskOperations the number of disk operations when it returned
     */
    public record Call(List<KeyValue> batch, int diskOperations, Optional<Throwable> failure) {}

    private final SimulatedDisk simulated;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

    /** The next fsync takes this future, and waits for its completion. */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> suspension = new AtomicReference<>();

    public FsyncWorkload(SimulatedDisk simulated) {
        this.simulated = simulated;
    }

    /** Returns the disk on which the store must be opened. */
    public Disk disk() {
        return new ForwardingDisk(simulated) {
            @Override
            public AppendFile openLog(Path file, long end) throws IOException {
                return new SlowLog(disk.openLog(file, end));
            }
        };
    }

    /** Runs all rounds, and returns the fsyncs per write. Throws an {@link AssertionError} if a write fails. */
    public double run(BatchWriter store) {
        int start = simulated.operationCount();
        for (int round = 0; round < ROUNDS; round++) {
            runRound(store, round);
        }
        calls.forEach(call -> call.failure().ifPresent(failure -> {
            throw new AssertionError("a write failed with " + failure, failure);
        }));
        long fsyncs = simulated.history().operations().stream()
                .skip(start)
                .filter(operation -> operation.kind() == OperationKind.FORCE)
                .count();
        return (double) fsyncs / calls.size();
    }

    /** Writes one batch of two new keys from each thread. */
    public void runRound(BatchWriter store, int round) {
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        suspension.set(resumed);
        List<Thread> writers = new ArrayList<>();
        try {
            Thread first = start(store, round + "/0");
            writers.add(first);
            await(() -> suspension.get() == null || !first.isAlive(), first, "a lone writer must not wait for others");
            while (writers.size() < WRITERS) {
                Thread writer = start(store, round + "/" + writers.size());
                writers.add(writer);
                await(
                        () -> writer.getState() != Thread.State.RUNNABLE,
                        writer,
                        "a waiting writer must block, not spin");
            }
        } finally {
            resumed.complete(true);
        }
        for (Thread writer : writers) {
            await(
                    () -> !writer.isAlive(),
                    writer,
                    "a writer was never woken, although the store has returned\n"
                            + "     cause: a lost wake-up. When a group is written, wake all its writers and the next leader;"
                            + " notify and signal wake only one thread. The writer waits here:");
        }
    }

    public List<Call> calls() {
        return List.copyOf(calls);
    }

    private Thread start(BatchWriter store, String name) {
        List<KeyValue> batch = List.of(put(name + "/a", name), put(name + "/b", name));
        Thread writer = new Thread(() -> {
            try {
                store.write(batch);
                calls.add(new Call(batch, simulated.operationCount(), Optional.empty()));
            } catch (IOException | RuntimeException | Error e) {
                calls.add(new Call(batch, simulated.operationCount(), Optional.of(e)));
            }
        });
        writer.setDaemon(true);
        writer.start();
        return writer;
    }

    /** A failure has the stack of the writer, which shows the line where it waits or spins. */
    private static void await(BooleanSupplier condition, Thread writer, String otherwise) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                AssertionError failure =
                        new AssertionError("no progress for " + TIMEOUT_SECONDS + " seconds: " + otherwise);
                failure.setStackTrace(writer.getStackTrace());
                throw failure;
            }
            LockSupport.parkNanos(100_000);
        }
    }

    private final class SlowLog implements AppendFile {
        private final AppendFile file;

        SlowLog(AppendFile file) {
            this.file = file;
        }

        @Override
        public void force() throws IOException {
            CompletableFuture<Boolean> resumed = suspension.getAndSet(null);
            if (resumed != null) {
                resumed.join();
            }
            file.force();
        }

        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            file.append(bytes, offset, length);
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
