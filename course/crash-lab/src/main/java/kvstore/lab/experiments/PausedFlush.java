package kvstore.lab.experiments;

import java.io.IOException;
import java.util.TreeMap;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CommitHistory;
import kvstore.lab.CrashScenario;
import kvstore.lab.Promise;

/**
 * Tests the store while a flush is paused, since a flush normally finishes before another thread can observe it. While
 * frozen memtables accumulate, reads must be correct and a power loss must leave no gap between the logs. After a sync,
 * nothing may be lost.
 */
final class PausedFlush {
    private static final int ROUNDS = 3;
    private static final int MAX_COMMITS = 60;
    private static final int FROZEN = 2;

    private PausedFlush() {}

    static void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            pause(engine, seed + round, tally);
        }
    }

    private static void pause(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        PausedDisk paused = new PausedDisk(disk);
        CommitHistory commits = new CommitHistory(new TreeMap<>());
        CrashScenario scenario = new CrashScenario(engine, Durability.OS, disk, paused, commits, seed);
        String where = engine.name() + ", seed " + seed + ", ";
        try (KeyValueStore store = CrashScenario.open(engine, Durability.OS, paused)) {
            try {
                for (int i = 0; i < MAX_COMMITS && frozen(store) < FROZEN; i++) {
                    scenario.commit(store);
                    tally.tried();
                    commits.check(store, only(commits.newest()), where + "while a flush is paused");
                }
                if (frozen(store) > 0) {
                    paused.awaitPaused(); // on a busy machine the flush may not have started yet
                }
                tally.tried();
                commits.check(store, only(commits.newest()), where + "while a flush is paused");
                CommitHistory.Bounds unsynced = commits.afterPowerCut(disk.operationCount());
                cut(scenario, unsynced, tally, where + "not synced while a flush is paused");
                store.sync();
                cut(scenario, only(commits.newest()), tally, where + "synced while a flush is paused");
            } finally {
                paused.release();
            }
        }
        try (KeyValueStore store = CrashScenario.open(engine, Durability.OS, disk)) {
            commits.check(store, only(commits.newest()), where + "opened again");
        }
    }

    private static void cut(CrashScenario scenario, CommitHistory.Bounds owed, CheckCounts tally, String how)
            throws IOException {
        SimulatedDisk disk = scenario.disk();
        for (CrashState state : disk.history().statesAfter(disk.operationCount(), 2)) {
            tally.tried();
            String where = how + ", then power lost " + state;
            try (KeyValueStore store = CrashScenario.open(scenario.engine(), Durability.OS, state.disk())) {
                scenario.commits().check(store, owed, where);
            } catch (IOException e) {
                throw new BrokenPromise(Promise.P1, "cannot be opened: " + e.getMessage() + ": " + where, e);
            }
        }
    }

    private static double frozen(KeyValueStore store) {
        return store.stats().value("frozen_memtables").orElse(0);
    }

    private static CommitHistory.Bounds only(int commit) {
        return new CommitHistory.Bounds(commit, commit, commit);
    }
}
