package kvstore.lab.experiments;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CommitHistory;
import kvstore.lab.CrashScenario;
import kvstore.lab.OrphanedFiles;
import kvstore.lab.Promise;
import kvstore.lab.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * Checks a random sample of crash states. Each round runs a new scenario and crashes it at random operations, by a kill
 * or by a power loss with a random resulting state. The recovered store is read, written to and crashed again.
 */
final class PowerCuts {
    private static final List<Durability> MODES = List.of(Durability.SYNC, Durability.OS, Durability.NONE);
    private static final int ROUNDS = 8;
    /** Few states have a kill right after a manifest edit, and then a power loss during the recovery. */
    private static final int ROUNDS_WITH_MERGES = 48;

    private static final int CUTS_IN_EACH = 60;
    private static final int SECOND_CUTS = 3;

    private final CrashScenario scenario;
    private final Random random;
    private final CheckCounts tally;
    private final String where;

    private PowerCuts(CrashScenario scenario, long seed, CheckCounts tally) {
        this.scenario = scenario;
        this.random = new Random(seed);
        this.tally = tally;
        this.where = scenario.engine().name() + ", " + scenario.durability() + ", seed " + seed + ", ";
    }

    static void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            for (Durability mode : MODES) {
                cut(CrashScenario.onNewDisk(engine, mode, seed + round), seed + round, tally);
            }
        }
    }

    /** Like {@link #run}, but with a scenario that compacts tables. */
    static void runWithMerges(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        for (int round = 0; round < ROUNDS_WITH_MERGES; round++) {
            cut(CrashScenario.onNewDisk(engine, Scenario.named("compactions"), seed + round), seed + round, tally);
        }
    }

    private static void cut(CrashScenario scenario, long seed, CheckCounts tally) throws IOException {
        scenario.run(2, 25);
        new PowerCuts(scenario, seed, tally).cutSomewhere();
    }

    private void cutSomewhere() throws IOException {
        DiskHistory history = scenario.disk().history();
        for (int i = 0; i < CUTS_IN_EACH; i++) {
            int cut = random.nextInt(history.operations().size() + 1);
            if (i % 4 == 3) {
                CommitHistory.Bounds bounds = scenario.commits().afterKill(cut, scenario.durability());
                recover(history.killedAfter(cut), bounds, where + "killed after " + cut);
            } else {
                CrashState state = any(history.statesAfter(cut, 3));
                CommitHistory.Bounds bounds = scenario.commits().afterPowerCut(cut);
                recover(state.disk(), bounds, where + "power lost " + state);
            }
        }
    }

    private void recover(SimulatedDisk disk, CommitHistory.Bounds bounds, String how) throws IOException {
        tally.tried();
        int begunAt = disk.operationCount();
        int seenAt;
        CrashScenario second;
        try (KeyValueStore store = open(disk, how)) {
            int reached = scenario.commits().check(store, bounds, how);
            seenAt = disk.operationCount();
            OrphanedFiles.requireNone(disk, CrashScenario.DIRECTORY, store, how);
            CommitHistory after = new CommitHistory(scenario.commits().contents(reached));
            second = new CrashScenario(scenario.engine(), scenario.durability(), disk, disk, after, random.nextLong());
            second.commit(store);
            second.commit(store);
        }
        second.commits().owedFrom(disk.operationCount());
        DiskHistory history = disk.history();
        for (int i = 0; i < SECOND_CUTS; i++) {
            int cut = begunAt + random.nextInt(disk.operationCount() - begunAt + 1);
            cutAgain(any(history.statesAfter(cut, 3)), cut >= seenAt ? second.commits() : null, bounds, how);
        }
    }

    /** @param commits the commits made after the first recovery, or null if the second power loss interrupted it */
    private void cutAgain(CrashState state, @Nullable CommitHistory commits, CommitHistory.Bounds first, String how)
            throws IOException {
        tally.tried();
        String twice = how + ", then power lost " + state;
        try (KeyValueStore store = open(state.disk(), twice)) {
            if (commits == null) {
                scenario.commits()
                        .check(store, new CommitHistory.Bounds(first.owed(), first.atMost(), first.owed()), twice);
            } else {
                commits.check(store, commits.afterPowerCut(state.operationCount()), twice);
            }
        }
    }

    private KeyValueStore open(SimulatedDisk disk, String how) {
        try {
            return CrashScenario.open(scenario.engine(), scenario.durability(), disk);
        } catch (IOException | RuntimeException e) {
            throw new BrokenPromise(Promise.P8, "cannot be opened: " + e.getMessage() + ": " + how, e);
        }
    }

    private CrashState any(List<CrashState> states) {
        return states.get(random.nextInt(states.size()));
    }
}
