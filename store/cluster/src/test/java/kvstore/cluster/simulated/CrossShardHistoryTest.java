package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.repeat.GateTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Checks random histories of a simulated cluster with three shards. */
class CrossShardHistoryTest {
    /** Starting nine stores costs more than a history does. */
    private static final int HISTORIES_PER_SEED = 20;

    private static final int REPEATED_HISTORIES = 5;
    private static final int QUICK_HISTORIES = 40;
    private static final int LARGE_HISTORIES = 10_000;

    @Test
    @DisplayName("P20, P23: operations across shards are strictly serializable under network and node faults")
    @GateTest
    void randomHistoriesAreStrictlySerializable() throws IOException {
        int histories = Setting.HISTORIES.number(QUICK_HISTORIES, LARGE_HISTORIES);
        Coverage coverage = new Coverage();

        for (int done = 0; done < histories; done += HISTORIES_PER_SEED) {
            check(Setting.seed() + done / HISTORIES_PER_SEED, Math.min(HISTORIES_PER_SEED, histories - done), coverage);
        }

        System.out.println(histories + " histories across shards: " + coverage);
        assertThat(coverage.reached()).containsAll(expectedIn(histories));
    }

    /** A smaller sample than the quick one only repeats a failure. */
    private static Set<Situation> expectedIn(int histories) {
        if (histories >= LARGE_HISTORIES) {
            return EnumSet.allOf(Situation.class);
        }
        return histories < QUICK_HISTORIES
                ? Set.of()
                : EnumSet.of(
                        Situation.CROSS_SHARD_BATCH,
                        Situation.CROSS_SHARD_TRANSACTION,
                        Situation.SNAPSHOT_HOLD,
                        Situation.RECOVERED_ABORT,
                        Situation.RESTART);
    }

    private static void check(long seed, int histories, Coverage coverage) throws IOException {
        try (ShardedCluster cluster = new ShardedCluster(seed, coverage)) {
            for (int number = 1; number <= histories; number++) {
                try {
                    RandomRun.start(cluster).check();
                } catch (AssertionError e) {
                    TestCommand again = TestCommand.of(CrossShardHistoryTest.class)
                            .method("randomHistoriesAreStrictlySerializable")
                            .with(Setting.SEED, seed)
                            .with(Setting.HISTORIES, number);
                    throw new AssertionError(
                            e.getMessage() + "  in history " + number + " of seed " + seed + "\n  again: " + again, e);
                }
            }
        }
    }

    @Test
    @GateTest
    void theSeedDeterminesTheHistories() throws IOException {
        List<String> first = historiesOf(Setting.seed());

        assertThat(first).doesNotContain("");
        assertThat(historiesOf(Setting.seed())).isEqualTo(first);
    }

    private static List<String> historiesOf(long seed) throws IOException {
        List<String> histories = new ArrayList<>();
        try (ShardedCluster cluster = new ShardedCluster(seed, new Coverage())) {
            while (histories.size() < REPEATED_HISTORIES) {
                ShardedRun run = RandomRun.start(cluster);
                run.check();
                histories.add(run.toString());
            }
        }
        return histories;
    }
}
