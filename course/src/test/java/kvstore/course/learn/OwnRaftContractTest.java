package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.lab.bugs.RaftBug;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests of {@code own-raft} accept nodes of other designs, and reject nodes that break the contract. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class OwnRaftContractTest {
    /** The first rule of membership changes, which the contract leaves optional. */
    private static final int FIRST_OPTIONAL_RULE = 27;

    /** Planted bugs below that rule that concern only members, pre-votes or the given state machine. */
    private static final Set<String> OUTSIDE_THE_CONTRACT = Set.of(
            "snapshot-members-ignored",
            "snapshot-without-members",
            "old-pre-votes-unanswered",
            "only-leader-knows-requests",
            "snapshot-added-to-state");

    private Task task;
    private SecondSolution second;
    private WrongBodyHarness harness;

    @BeforeAll
    void startHarness(@TempDir Path directory) throws IOException {
        Exercises exercises = Exercises.of(Week.WEEK7, StarterHarness.root());
        task = exercises.ownTask().orElseThrow();
        second = SecondSolution.of(Week.WEEK7, task);
        harness = new WrongBodyHarness(exercises, directory);
    }

    @AfterAll
    void stopHarness() throws IOException {
        harness.close();
    }

    @Test
    void secondDesignPassesEveryStage() throws IOException {
        assertThat(firstFailedStage(second.compiled(harness, SecondSolution.CORRECT)))
                .isEmpty();
    }

    @Test
    void guidedNodeWithoutTheImprovementsPassesEveryStage() throws IOException {
        assertThat(firstFailedStage(harness.with(BasicNodes.changes(StarterHarness.root()))))
                .isEmpty();
    }

    static Stream<String> bugsThatBreakTheContract() {
        return RaftBug.all().stream()
                .filter(bug -> bug.rule() < FIRST_OPTIONAL_RULE && !OUTSIDE_THE_CONTRACT.contains(bug.name()))
                .map(RaftBug::name);
    }

    @ParameterizedTest
    @MethodSource("bugsThatBreakTheContract")
    void plantedBugFails(String name) throws IOException {
        RaftBug bug = RaftBug.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();

        assertThat(firstFailedStage(harness.with(bug.changes()))).isNotEmpty();
    }

    static List<Named<WrongBody>> wrongNodes() throws IOException {
        Task own = Exercises.of(Week.WEEK7, StarterHarness.root()).ownTask().orElseThrow();
        return WrongBodyFile.of(Week.WEEK7, own).stream()
                .map(wrong -> Named.of(wrong.what(), wrong))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("wrongNodes")
    void mistakeInTheSecondDesignFailsTheTestOfItsRule(WrongBody wrong) throws IOException {
        List<Path> classes = second.compiled(harness, wrong);

        assertThat(harness.red(classes, List.of(wrong.foundBy()))).containsExactly(wrong.foundBy());
    }

    /** Returns the name of the stage, or an empty string if all pass. */
    private String firstFailedStage(List<Path> classes) throws IOException {
        for (Task stage : task.stages()) {
            if (!harness.red(classes, stage.tests()).isEmpty()) {
                return stage.name();
            }
        }
        return "";
    }
}
