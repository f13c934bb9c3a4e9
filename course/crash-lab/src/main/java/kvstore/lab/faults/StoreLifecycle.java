package kvstore.lab.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.WritesStoppedException;
import kvstore.io.sim.Fault;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CommitHistory;
import kvstore.lab.CrashScenario;
import kvstore.lab.Entries;
import kvstore.lab.Promise;
import kvstore.lab.Quiescence;

/**
 * One open-use-close cycle of a store under an injected fault. The first failed write must stop all further writes,
 * reads must continue to work, and closing must release all resources.
 */
final class StoreLifecycle {
    private static final int COMMITS = 16;

    private final CrashScenario drawn;
    private final FaultScenario scenario;
    private final boolean readsMayFail;
    private final String where;
    private final List<Checkpoint> checkpoints = new ArrayList<>();

    /**
     * An attempted checkpoint.
     *
     * @param commit the newest commit at the time
     * @param written whether the call returned without an exception
     */
    record Checkpoint(Path directory, int commit, boolean written) {}

    StoreLifecycle(CrashScenario drawn, FaultScenario scenario, Fault fault, String where) {
        this.drawn = drawn;
        this.scenario = scenario;
        this.readsMayFail = fault.kind().isPresent(); // a fault without a kind hits only mutating operations
        this.where = where;
    }

    List<Checkpoint> checkpoints() {
        return checkpoints;
    }

    /** Runs the workload. Returns normally if no failure was visible to the caller. */
    void run() throws IOException {
        KeyValueStore store = CrashScenario.open(drawn.engine(), drawn.durability(), drawn.disk());
        try (store) {
            read(store, "after it was opened");
            for (int i = 1; i <= COMMITS; i++) {
                change(store, () -> drawn.commit(store), 1);
                Quiescence.settle(store);
                if (scenario.calls()) {
                    call(store, i);
                }
                if (scenario.compacts()) {
                    merge(store, i);
                }
            }
        }
        store.close(); // closing twice must be harmless
        drawn.commits().owedFrom(drawn.disk().operationCount());
    }

    private void call(KeyValueStore store, int i) throws IOException {
        switch (i % 5) {
            case 1 -> read(store, "between the commits");
            case 2 -> durably(store, store::sync);
            case 3 -> durably(store, store::flush);
            case 4 -> checkpoint(store, i);
            default -> {
                // No call: two commits run back to back.
            }
        }
        Quiescence.settle(store);
    }

    /** Causes compactions, both manual ones and automatic ones triggered by the table count. */
    private void merge(KeyValueStore store, int i) throws IOException {
        if (i % 2 == 0) {
            durably(store, store::flush);
        }
        if (i % 5 == 0) {
            compact(store);
        }
        Quiescence.settle(store);
    }

    /**
     * Compacts. A failed compaction is abandoned and must not affect reads. Writes continue unless the preceding flush
     * failed.
     */
    private void compact(KeyValueStore store) throws IOException {
        int newest = drawn.commits().newest();
        try {
            CrashScenario.compact(store);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (drawn.disk().faultsStruck() == 0) {
                throw new BrokenPromise(Promise.P6, "a compaction failed by itself: " + e + ": " + where, e);
            }
            readAt(newest, store, "after a compaction that failed");
        }
    }

    private interface Call {
        void run() throws IOException;
    }

    private void durably(KeyValueStore store, Call call) throws IOException {
        change(store, call, 0);
        drawn.commits().owedFrom(drawn.disk().operationCount());
    }

    /** @param commits the number of commits that must be absent if the call fails */
    private void change(KeyValueStore store, Call call, int commits) throws IOException {
        try {
            call.run();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            requireStopped(store, e);
            int newest = drawn.commits().newest() - commits;
            readAt(newest, store, "after the failure");
            throw e;
        }
    }

    /** Takes a checkpoint. A failed checkpoint does not stop writes, unless its flush failed. */
    private void checkpoint(KeyValueStore store, int i) {
        Path target = CrashScenario.DIRECTORY.resolveSibling("checkpoint-" + i);
        int newest = drawn.commits().newest();
        boolean written = false;
        try {
            store.checkpoint(target);
            written = true;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (drawn.disk().faultsStruck() == 0) {
                throw new BrokenPromise(Promise.P15, "a checkpoint failed by itself: " + e + ": " + where, e);
            }
        }
        checkpoints.add(new Checkpoint(target, newest, written));
    }

    private void requireStopped(KeyValueStore store, Throwable because) {
        try {
            store.put(Entries.bytes("more"), Entries.bytes("more"));
        } catch (WritesStoppedException e) {
            return;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            throw new BrokenPromise(Promise.P6, "the next write failed otherwise: " + e + ": " + where, e);
        }
        throw new BrokenPromise(Promise.P6, "the next write was taken after " + because + ": " + where, because);
    }

    private void read(KeyValueStore store, String when) throws IOException {
        readAt(drawn.commits().newest(), store, when);
    }

    private void readAt(int commit, KeyValueStore store, String when) throws IOException {
        try {
            drawn.commits().check(store, new CommitHistory.Bounds(commit, commit, 0), when + ", " + where);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (!readsMayFail) {
                throw new BrokenPromise(Promise.P6, "reading fails " + when + ": " + e + ": " + where, e);
            }
        }
    }
}
