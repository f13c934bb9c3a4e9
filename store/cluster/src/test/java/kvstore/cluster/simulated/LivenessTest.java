package kvstore.cluster.simulated;

import java.io.IOException;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.Test;

/** Checks a {@link LivenessRun} for each of several consecutive seeds. */
@LongTest
class LivenessTest {
    @Test
    void everyClientProgressesWithOnlyAQuorumOfEachShard() throws IOException {
        for (int run = 0; run < Setting.HISTORIES.number(20, 60); run++) {
            long seed = Setting.seed() + run;
            try (ShardedCluster cluster = new ShardedCluster(seed, new Coverage())) {
                new LivenessRun(cluster).check();
            } catch (AssertionError | RuntimeException e) {
                TestCommand again = TestCommand.of(LivenessTest.class)
                        .with(Setting.SEED, seed)
                        .with(Setting.HISTORIES, 1);
                throw new AssertionError(e.getMessage() + "\n  again: " + again, e);
            }
        }
    }
}
