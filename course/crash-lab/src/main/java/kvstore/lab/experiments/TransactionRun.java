package kvstore.lab.experiments;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CrashScenario;
import kvstore.lab.Promise;
import kvstore.serializable.ListAppendWorkload;
import kvstore.serializable.Report;
import kvstore.serializable.Serializability;

/**
 * Checks that transactions are strictly serializable across power losses. After each recovery, open transactions are
 * first interleaved in one thread. Then concurrent ones share group commits until the power fails under them.
 */
final class TransactionRun {
    private static final int CRASHES = 10;
    private static final int CLIENTS = 6;
    private static final int INTERLEAVED = 60;

    /** The power fails within this many disk operations. A round of concurrent commits takes about four. */
    private static final int MAX_DISK_OPERATIONS = 200;

    private final StorageEngine engine;
    private final Random random;
    private final CheckCounts tally;
    private final ListAppendWorkload workload = ListAppendWorkload.mixed("list");
    private SimulatedDisk disk = new SimulatedDisk();

    TransactionRun(StorageEngine engine, long seed, CheckCounts tally) {
        this.engine = engine;
        this.random = new Random(seed);
        this.tally = tally;
    }

    static void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        new TransactionRun(engine, seed, tally).run(CRASHES);
    }

    /** Returns the totals, or throws {@link BrokenPromise} with the first anomaly. */
    String run(int crashes) throws IOException {
        for (int crash = 0; crash < crashes; crash++) {
            runUntilPowerLoss();
            List<CrashState> states = disk.history().statesAfter(disk.operationCount(), 3);
            disk = states.get(random.nextInt(states.size())).disk();
            check();
        }
        try (KeyValueStore store = open(new GroupScheduler(disk))) {
            workload.readAll(store);
        }
        return check().totals() + ", " + workload.conflicts() + " conflicts";
    }

    private void runUntilPowerLoss() throws IOException {
        GroupScheduler scheduler = new GroupScheduler(disk);
        try (KeyValueStore store = open(scheduler)) {
            workload.runInterleaved(store, random.nextLong(), CLIENTS, INTERLEAVED);
            disk.inject(Fault.at(1 + random.nextInt(MAX_DISK_OPERATIONS)).fromThenOn());
            while (disk.faultsStruck() == 0) {
                commitConcurrently(store, scheduler);
            }
        } catch (IOException e) {
            if (disk.faultsStruck() == 0) { // otherwise the store could not close without its disk
                throw e;
            }
        }
    }

    private void commitConcurrently(KeyValueStore store, GroupScheduler scheduler) throws IOException {
        List<FutureTask<Boolean>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            ListAppendWorkload.Attempt attempt = workload.attempt(store, random);
            clients.add(new FutureTask<>(() -> {
                attempt.finish();
                return true;
            }));
        }
        scheduler.start(clients);
        for (FutureTask<Boolean> client : clients) {
            await(client);
        }
    }

    private void await(FutureTask<Boolean> client) throws IOException {
        try {
            client.get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof IOException) || disk.faultsStruck() == 0) {
                throw new IllegalStateException("a transaction failed: " + e.getCause(), e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while transactions were running", e);
        }
    }

    private Report check() {
        Report report = Serializability.check(workload.history());
        tally.tried(report.committed() + report.aborted() + report.unknown() - tally.count());
        if (!report.isValid()) {
            throw new BrokenPromise(Promise.P23, engine.name() + ": " + report);
        }
        return report;
    }

    private KeyValueStore open(GroupScheduler scheduler) throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDurability(Durability.SYNC)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withTimeSource(workload.timeSource())
                .withDisk(scheduler);
        return engine.open(CrashScenario.DIRECTORY, options);
    }
}
