package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.lab.bugs.RaftBug;
import kvstore.lab.bugs.SourceChange;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests of {@code own-raft} accept nodes of other designs, and reject nodes that break the contract. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class OwnRaftContractTest {
    private static final String SECOND = "course/src/test/resources/kvstore/course/learn/own/raft/";
    private static final String NODE = SECOND + "PaperNode.java";

    /** The first rule of snapshots and membership changes, which the contract leaves optional. */
    private static final int FIRST_OPTIONAL_RULE = 24;

    /** Planted bugs below that rule that concern only snapshots, pre-votes or the given state machine. */
    private static final Set<String> OUTSIDE_THE_CONTRACT =
            Set.of("compacted-entry-conflicts", "old-pre-votes-unanswered", "only-leader-knows-requests");

    private Task task;
    private WrongBodyHarness harness;

    @BeforeAll
    void startHarness(@TempDir Path directory) throws IOException {
        Exercises exercises = Exercises.of(Week.WEEK7, StarterHarness.root());
        task = exercises.ownTask().orElseThrow();
        harness = new WrongBodyHarness(exercises, directory);
    }

    @AfterAll
    void stopHarness() throws IOException {
        harness.close();
    }

    @Test
    void secondDesignPassesEveryStage() throws IOException {
        assertThat(firstFailedStage(secondDesign("dirty = false;", "dirty = false;")))
                .isEmpty();
    }

    @Test
    void guidedNodeWithoutTheImprovementsPassesEveryStage() throws IOException {
        assertThat(firstFailedStage(BasicNodes.changes(StarterHarness.root()))).isEmpty();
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

        assertThat(firstFailedStage(bug.changes())).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            election;    out.add(0, new Effect.Save(;            out.add(new Effect.Save(
            alone;       term, vote, 1, log, null;               term, vote, 0, log, null
            election;    peers().forEach(this::replicate);       peers()
            election;    votes.size() > voters.size() / 2;       votes.size() * 2 >= voters.size()
            election;    isCurrent && role == Role.CANDIDATE;    role == Role.CANDIDATE
            election;    !voters.contains(self) || --ticksLeft;  --ticksLeft
            election;    leader = null;                          leader = leader
            replication; previous + settings.entriesInMessage(); log.size()
            replication; next.get(peer) != before;               false
            replication; termAt(previous), entries, commit;      termAt(previous), entries, 0
            crashes;     log.add(new Entry(log.size() + 1, term, null, null)); log.size()
            crashes;     this.vote = stored.vote();              this.vote = null
            crashes;     new ArrayList<>(stored.entries());      new ArrayList<>()
            partitions;  index > commit && termAt(index) == term; index > commit
            partitions;  match.put(peer, 0);                     match.putIfAbsent(peer, 0)
            partitions;  isCurrent && role == Role.LEADER;       role == Role.LEADER
            partitions;  request, Result.UNKNOWN;                request, Result.NOT_LEADER
            partitions;  request, Result.UNKNOWN;                request, Result.DONE
            partitions;  out.add(new Answer(request, Result.UNKNOWN)); request.number()
            reads;       propose(read.request(), null);          out.add(new Answer(read.request(), role == Role.LEADER ? Result.DONE : Result.NOT_LEADER))
            """)
    void mistakeInTheSecondDesignFailsTheStageThatForbidsIt(String stage, String right, String wrong)
            throws IOException {
        assertThat(firstFailedStage(secondDesign(right, wrong))).isEqualTo(task.name() + "/" + stage);
    }

    /** Only changed files are compiled, so the entry class gets a change without an effect. */
    private static List<SourceChange> secondDesign(String before, String after) {
        return List.of(
                new SourceChange(SECOND + "OwnRaft.java", "new PaperNode", "new PaperNode"),
                new SourceChange(NODE, before, after));
    }

    /** Returns the name of the stage, or an empty string if all pass. */
    private String firstFailedStage(List<SourceChange> changes) throws IOException {
        List<Path> classes = harness.with(changes);
        for (Task stage : task.stages()) {
            if (!harness.red(classes, stage.tests()).isEmpty()) {
                return stage.name();
            }
        }
        return "";
    }
}
