package kvstore.threads;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WritesStoppedException;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CrashScenario;
import kvstore.lab.Entries;
import kvstore.lab.Promise;
import kvstore.realworld.NumberedBatches;
import org.jspecify.annotations.Nullable;

/**
 * A short store lifecycle with a failing allocation: open, batches, reads, flushes, a snapshot, a checkpoint, a
 * compaction and close. The caller may get an {@link OutOfMemoryError} or an {@link IOException}. Anything else is a
 * violation: a wrong result, a later write that neither succeeds nor reports that writes have stopped, or a store that
 * does not reopen with all acknowledged writes.
 *
 * <p>{@link AllocationLoader} loads this class together with the store.
 */
public final class AllocationScenario {
    private static final Path SIMULATED = Path.of("/store");
    private static final int BATCHES = 14;

    /** Enough batches that the {@code map} engine rewrites its log in the following run. */
    private static final int BATCHES_BEFORE = 150;

    /** Created by the first run. The class is reloaded for each sweep. */
    private static @Nullable DiskHistory killed;

    private final StorageEngine engine;
    private final Path directory;
    private final StoreOptions options;
    private final UnaryOperator<KeyValueStore> wrapper;

    private int begun;
    private int owed;
    private boolean stopped;
    private boolean latched;
    private boolean closed;
    private @Nullable Throwable missed;

    private AllocationScenario(
            StorageEngine engine,
            Path directory,
            Disk disk,
            Durability durability,
            int batches,
            UnaryOperator<KeyValueStore> wrapper) {
        this.engine = engine;
        this.directory = directory;
        this.options = options(disk, durability);
        this.owed = batches;
        this.begun = batches;
        this.wrapper = wrapper;
    }

    private static StoreOptions options(Disk disk, Durability durability) {
        return StoreOptions.defaults()
                .withDisk(disk)
                .withDurability(durability)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES);
    }

    /**
     * Runs the scenario once.
     *
     * @param beginning the name of an {@link AllocationSweep.Beginning}
     * @param real the store's directory on a real disk
     * @param number the number of the allocation that fails
     * @param fromThenOn whether later allocations fail too, until the store is closed
     * @param planted whether the store tears batches, to test the test
     * @return a short description of the outcome
     */
    public static String run(
            String engine,
            String durability,
            String beginning,
            Path real,
            long number,
            boolean fromThenOn,
            boolean planted)
            throws IOException {
        StorageEngine used = StorageEngine.named(engine);
        Durability mode = Durability.valueOf(durability);
        UnaryOperator<KeyValueStore> wrapper = planted ? PlantedRace.TORN_BATCH : UnaryOperator.identity();
        AllocationScenario scenario = switch (AllocationSweep.Beginning.valueOf(beginning)) {
            case NEW -> new AllocationScenario(used, SIMULATED, new SimulatedDisk(), mode, 0, wrapper);
            case REAL -> new AllocationScenario(used, real, RealDisk.instance(), mode, 0, wrapper);
            case KILLED -> new AllocationScenario(used, SIMULATED, killed(used, mode), mode, BATCHES_BEFORE, wrapper);
        };
        if (fromThenOn) {
            Allocations.failFrom(number);
        } else {
            Allocations.failOnce(number);
        }
        try {
            return scenario.live();
        } finally {
            Allocations.succeed();
        }
    }

    private static SimulatedDisk killed(StorageEngine engine, Durability durability) throws IOException {
        DiskHistory history = killed;
        if (history == null) {
            SimulatedDisk disk = new SimulatedDisk();
            try (KeyValueStore store = engine.open(SIMULATED, options(disk, durability))) {
                for (int n = 1; n <= BATCHES_BEFORE; n++) {
                    store.write(NumberedBatches.batch(n));
                }
                history = disk.history();
            }
            killed = history;
        }
        return history.killedAfter(history.operations().size());
    }

    private String live() throws IOException {
        String outcome = "not opened";
        KeyValueStore store = open();
        if (store != null) {
            use(wrapper.apply(store));
            close(store);
            outcome = stopped ? "stopped" : missed == null ? "no harm" : "went on";
        }
        Allocations.succeed();
        if (store != null) {
            closeForGood(store);
        }
        openAgain();
        return outcome;
    }

    /** If memory runs out during the close, the store may or may not be closed. */
    private void close(KeyValueStore store) throws IOException {
        try {
            store.close();
            closed = true;
        } catch (WritesStoppedException e) {
            missed = e;
            closed = true;
        } catch (OutOfMemoryError e) {
            missed = e;
        }
    }

    private @Nullable KeyValueStore open() {
        try {
            return engine.open(directory, options);
        } catch (OutOfMemoryError | IOException e) {
            missed = e;
            return null;
        }
    }

    private void use(KeyValueStore store) throws IOException {
        write(store, BATCHES);
        step(store::flush);
        step(store::sync);
        step(() -> {
            try (Snapshot snapshot = store.snapshot()) {
                checkReads(snapshot, "in a snapshot");
            }
        });
        step(() -> store.checkpoint(directory.resolveSibling("copy")));
        step(store::stats);
        write(store, 2);
        step(() -> CrashScenario.compact(store));
        step(() -> checkReads(store, "behind a compaction"));
        checkWritesContinueOrFailStop(store);
    }

    private void write(KeyValueStore store, int batches) throws IOException {
        for (int i = 0; i < batches && !stopped; i++) {
            writeOne(store, begun + 1);
            step(() -> checkReads(store, "between writes"));
        }
    }

    /** Retries a failed batch once: it must succeed unless writes have stopped permanently. */
    private void writeOne(KeyValueStore store, int n) {
        begun = n;
        boolean written = step(() -> store.write(NumberedBatches.batch(n)));
        if (!written) {
            written = step(() -> store.write(NumberedBatches.batch(n)));
        }
        if (written) {
            owed = n;
        } else {
            stopped = true;
        }
    }

    private void checkWritesContinueOrFailStop(KeyValueStore store) throws IOException {
        if (missed == null) {
            return;
        }
        try {
            store.write(NumberedBatches.batch(begun));
            owed = begun;
        } catch (WritesStoppedException | OutOfMemoryError e) {
            stopped = true;
            return;
        }
        if (latched) {
            throw new BrokenPromise(Promise.P6, "a write was taken after writes had stopped, because of " + missed);
        }
    }

    private void checkReads(Reader reader, String when) throws IOException {
        NumberedBatches.check(reader, owed, begun, when);
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** Returns {@code false} if memory ran out, or writes have stopped for that reason. */
    private boolean step(Step step) {
        try {
            step.run();
            return true;
        } catch (OutOfMemoryError | IOException e) {
            missed = e;
            latched |= e instanceof WritesStoppedException;
            return false;
        }
    }

    /** Completes an interrupted close; has no effect on a closed store. */
    private void closeForGood(KeyValueStore store) throws IOException {
        if (!closed) {
            try {
                store.close();
            } catch (WritesStoppedException e) {
                missed = e;
            }
        }
        try {
            store.close();
        } catch (IOException e) {
            throw new BrokenPromise(Promise.P14, "P14.2: closing twice is not fine: " + e, e);
        }
    }

    private void openAgain() throws IOException {
        try (KeyValueStore store = engine.open(directory, options)) {
            int newest = NumberedBatches.check(store, owed, begun, "opened again");
            store.write(NumberedBatches.batch(newest + 1));
            NumberedBatches.check(store, newest + 1, newest + 1, "written to again");
            if (Entries.of(store).isEmpty()) {
                throw new BrokenPromise(Promise.P13, "what was written is not there");
            }
        } catch (IOException e) {
            throw new BrokenPromise(Promise.P12, "P12.2: it cannot be opened again: " + e + ", after " + missed, e);
        }
    }
}
