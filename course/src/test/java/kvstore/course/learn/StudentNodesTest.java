package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kvstore.course.raft.ForkedSimulator.NodesFailedException;
import kvstore.raft.Rule;
import kvstore.raft.trace.FoundViolation;
import kvstore.raft.trace.RunTrace;
import kvstore.repeat.LongTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests running a student's own nodes in the simulator. */
@LongTest
class StudentNodesTest {
    private static final String ELECTIONS = "week7-raft/src/main/java/kvstore/raft/Elections.java";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private @Nullable StudentNodes started;

    /** Creates a working copy in which the exercises "append" and "commit" are unsolved. */
    private Path copy() throws IOException {
        Path root = StarterHarness.root();
        new Starter(Exercises.of(Week.WEEK7, root), root).writeSources(directory, Set.of("append", "commit"));
        return directory;
    }

    private StudentNodes nodes(Path copy) throws IOException {
        Path root = StarterHarness.root();
        started = StudentNodes.of(Exercises.of(Week.WEEK7, root), WorkingCopy.in(copy, Week.WEEK7, root));
        return started;
    }

    private static ProgressListener collecting(List<String> early) {
        return new ProgressListener() {
            @Override
            public void now(String text) {}

            @Override
            public void takesLong(String text) {}

            @Override
            public void report(List<String> lines) {
                early.addAll(lines);
            }
        };
    }

    @AfterEach
    void closeNodes() throws IOException {
        if (started != null) {
            started.close();
        }
    }

    /** Returns nodes that execute a statement at each tick. */
    private StudentNodes nodesThat(String statement) throws IOException {
        Student.edit(copy().resolve(ELECTIONS), "elapsedTicks\\+\\+;", "$0 " + statement);
        return nodes(directory);
    }

    @Test
    void onlyTheEndOfTheNodesOutputIsKept() throws IOException {
        StudentNodes nodes = nodesThat("for (int i = 0; i < 5000; i++) System.out.println(elapsedTicks + \" \" + i);");

        nodes.election();

        assertThat(nodes.printed()).hasSize(22).endsWith("  | 10 4999");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "System.exit(0); | called System.exit",
                "new Object() { void f() { f(); } }.f(); | threw java.lang.StackOverflowError",
                "while (elapsedTicks > 0) System.out.println(); | endless loop"
            })
    void nodesThatEndTheirJvmAreReportedWithTheirPlace(String statement, String report) throws IOException {
        StudentNodes nodes = nodesThat(statement);

        assertThatThrownBy(nodes::election)
                .isInstanceOf(NodesFailedException.class)
                .hasMessageContainingAll(report, "Elections.java:");
    }

    @Test
    void rightNodesElectALeaderAndBreakNothing() throws IOException {
        StudentNodes nodes = nodes(copy());

        List<RunTrace.Frame> frames = nodes.election().frames();
        assertThat(frames.getLast().nodes().get(0).role()).isEqualTo("leader");
        assertThat(nodes.shortestFailure(Rule.UP_TO_DATE)).isEmpty();
    }

    @Test
    void aMistakeThatNoKnownRunShowsIsSearchedFor() throws IOException {
        Path copy = copy();
        String lengthsFirst = Files.readString(copy.resolve(ELECTIONS))
                .replaceFirst("(?s)return request.lastTerm\\(\\) < lastTerm.*?;", """
                        return request.lastIndex() < state.log.lastIndex()
                                || (request.lastIndex() == state.log.lastIndex() && request.lastTerm() < lastTerm);""");
        Files.writeString(copy.resolve(ELECTIONS), lengthsFirst);

        Optional<FoundViolation> found =
                nodes(copy).shortestFailure(Rule.UP_TO_DATE).flatMap(findings -> findings.found());

        assertThat(found).map(FoundViolation::check).contains("LC");
    }

    @Test
    void verdictIsReportedBeforeTheClusterIsSimulated() throws IOException, InterruptedException {
        Student student = new Student(directory);
        student.solve(Week.WEEK7);
        List<String> early = new ArrayList<>();
        ProgressListener listener = collecting(early);

        Learning.Report rest =
                Learning.of(Week.WEEK7, StarterHarness.root()).check(student.copy(Week.WEEK7), "lead", listener);

        assertThat(early).last().asString().startsWith("done  lead");
        assertThat(rest.lines()).contains("Your nodes elect a leader:").doesNotContainAnyElementsOf(early);
    }

    @Test
    void failingCheckOfTheBrokenNodeSavesARunThatTheCopysTestReplays() throws IOException, InterruptedException {
        Path root = StarterHarness.root();
        Learning learning = Learning.of(Week.WEEK7, root);
        learning.start(directory.resolve("week7"));
        WorkingCopy copy = WorkingCopy.in(directory.resolve("week7"), Week.WEEK7, root);

        Learning.Report report = learning.check(copy.named(), "debug-node", collecting(new ArrayList<>()));

        assertThat(report.lines()).anyMatch(line -> line.matches("  debug  .*LastRun.java:\\d+"));
        List<String> replay = List.of("kvstore.raft.sim.LastRun");
        Path classes = copy.module().resolve("target/test-classes");
        assertThat(copy.build()
                        .compile(List.of(replay.get(0), "kvstore.debug.raft.BrokenNodeTest"), List.of(), classes))
                .isEmpty();
        assertThat(copy.build().testRun(classes).of(replay, verdict -> {}))
                .singleElement()
                .extracting(TestResult::text)
                .asString()
                .contains("check=LC");
    }

    @Test
    void nodesThatPreferTheLongerLogLoseACommittedEntry() throws IOException {
        Path copy = copy();
        String source = Files.readString(copy.resolve(ELECTIONS));
        String wrong = source.replace("return request.lastTerm() < lastTerm\n", "return false\n")
                .replace("(request.lastTerm() == lastTerm && ", "(");
        Files.writeString(copy.resolve(ELECTIONS), wrong);

        Optional<FoundViolation> found =
                nodes(copy).shortestFailure(Rule.UP_TO_DATE).flatMap(findings -> findings.found());

        assertThat(found).map(FoundViolation::check).contains("LC");
    }
}
