package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.lab.bugs.SourceChange;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wrong ways to save messages that lie outside the exercise's region, where {@link WrongBodiesTest} cannot put them. */
@LongTest
class MessageBudgetCheatsTest {
    private static final String LEADER = "week7-raft/src/main/java/kvstore/raft/Leader.java";
    private static final String TEST = "kvstore.raft.MessageBudgetTest#";

    @Test
    void leaderThatSkipsHeartbeatsOrCommitsEarlyFails(@TempDir Path directory) throws IOException {
        Exercises exercises = Exercises.of(Week.WEEK8, StarterHarness.root());
        List<String> tests = exercises.named("message-budget").tests();
        SourceChange noHeartbeats = new SourceChange(LEADER, "receivers().forEach(node -> send(node, List.of()));", "");
        SourceChange earlyCommit =
                new SourceChange(LEADER, "state.reachedByMajority(this::savedIndex)", "log.lastIndex()");

        try (WrongBodyHarness harness = new WrongBodyHarness(exercises, directory)) {
            assertThat(harness.red(List.of(), tests)).isEmpty();
            assertThat(harness.red(harness.with(List.of(noHeartbeats)), tests)).contains(TEST + "idleLeaderStays");
            assertThat(harness.red(harness.with(List.of(earlyCommit)), tests))
                    .contains(TEST + "steadyWritesStayWithinTheBudget");
        }
    }
}
