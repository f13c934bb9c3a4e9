package kvstore.course.learn.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cli.Run;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LearnCommandTest {
    private static final String LATCH = "week1-wal/src/main/java/kvstore/wal/FailureLatch.java";

    private final Run run = new Run(Path.of("unused"));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String copy = "";

    @BeforeEach
    void nameTheCopy() {
        copy = directory.resolve("with a space").toString();
    }

    @Test
    @LongTest
    void fromTheStartToTheFirstTaskThatIsDone() throws IOException {
        assertThat(learn("start", "week1")).isZero();
        assertThat(run.output())
                .contains("exercises of week1", "Next: naive-write", "docs/week1/00-naive-store.md")
                .contains("Then: ./kv learn check week1 naive-write --into ");

        assertThat(learn("check", "week1", "file-header")).isEqualTo(1);
        assertThat(run.output())
                .contains(
                        "next  file-header",
                        "LogFormat.java:",
                        "rule   P5 Corruption detection: ",
                        "docs/contracts/errors.md")
                .contains("  test   ", "LogFormatTest.java:", "kv learn check week1")
                .doesNotContain("hint", "First failing test", "not done yet");

        assertThat(learn("solution", "week1", "file-header", "--put")).isZero();
        assertThat(learn("check", "week1", "file-header")).isZero();
        assertThat(run.output())
                .containsSubsequence(
                        "done  file-header",
                        "Done.\nA final test can still find mistakes: 'kv learn check week1' runs it",
                        "\n\nNext: record-header, ")
                .doesNotContain("Note: ");
    }

    @Test
    @GateTest
    void aFailureComesFirstThenASmallHintAndTheWholeOneOnRequest() throws IOException {
        startDeeperTrack();
        Path format = Path.of(copy, "week1-wal/src/main/java/kvstore/wal/LogFormat.java");
        String begun = Files.readString(format)
                .replaceFirst(
                        "throw new Unsupported[^;]*file-header[^;]*;",
                        "System.out.println(42); return new byte[FILE_HEADER_BYTES];");
        Files.writeString(format, begun);

        learn("check", "week1", "file-header");

        assertThat(run.output())
                .containsSubsequence(
                        "First failing test: LogFormatTest#theBytesOfAFileHeaderArePinned",
                        "LogFormatTest.java:",
                        "Printed during this test:",
                        "| 42",
                        "hint   Write each field",
                        "more   ./kv learn hint week1 file-header",
                        "Next: file-header")
                .doesNotContain("Crc32c", "again: mvn", "  seed ", "promise: ");
        assertThat(learn("hint", "week1", "file-header")).isZero();
        assertThat(run.output())
                .contains("Write each field", "new Crc32c()", "deeper/week1/01-record-layout.md, step 1");
    }

    @Test
    void theCopysPageHasTheHintsFolded() throws IOException {
        learn("start", "week1");

        assertThat(Path.of(copy, "README.md"))
                .content()
                .contains("<details><summary><code>file-header</code></summary>\n\nWrite each field ");
    }

    @Test
    void readmeWarnsAboutTheSolutionsOfAnotherWeek() throws IOException {
        learn("start", "week7");

        assertThat(Path.of(copy, "README.md"))
                .content()
                .containsOnlyOnce("contains the solutions of")
                .contains("solutions of week8");
    }

    @Test
    void aDirectoryThatIsNotEmptyIsRefusedAndLeftAsItIs() throws IOException {
        Files.createDirectories(Path.of(copy));
        Files.writeString(Path.of(copy, "mine.txt"), "mine");

        assertThat(learn("start", "week1")).isEqualTo(4);

        assertThat(run.errors()).contains("is not empty, and nothing in it is overwritten");
        try (Stream<Path> files = Files.list(Path.of(copy))) {
            assertThat(files).containsExactly(Path.of(copy, "mine.txt"));
        }
    }

    @Test
    void aFileInTheDirectorysPlaceIsRefused() throws IOException {
        Files.writeString(Path.of(copy), "mine");

        assertThat(learn("start", "week1")).isEqualTo(4);

        assertThat(run.errors()).contains("is a file, and the working copy needs a directory");
        assertThat(Path.of(copy)).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "check"})
    void weekWithoutExercisesListsValidWeeks(String command) {
        assertThat(learn(command, "week99")).isEqualTo(2);

        assertThat(run.errors()).contains("there are no exercises of 'week99', only of week1");
    }

    @Test
    void unknownTaskListsValidTasks() {
        assertThat(learn("solution", "week1", "file-heder")).isEqualTo(2);

        assertThat(run.errors())
                .contains("there is no task 'file-heder' in week1, only naive-write, ", "did you mean file-header?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check week1", "check week1 --watch", "solution week1 mark --put"})
    void missingWorkingCopyPrintsHowToCreateOne(String command) {
        assertThat(learn(command.split(" "))).isEqualTo(4);

        assertThat(run.errors())
                .contains("there is no working copy of week1 in ", "'kv learn start week1 --into ", "' makes one");
    }

    @Test
    @LongTest
    void aFileThatIsMissingIsAddedAgainWithItsExercise() throws IOException {
        startDeeperTrack();
        String before = Files.readString(Path.of(copy, LATCH));
        Files.delete(Path.of(copy, LATCH));

        learn("check", "week1", "file-header");

        assertThat(run.output()).contains("FailureLatch.java was added.");
        assertThat(Path.of(copy, LATCH)).hasContent(before);
    }

    @Test
    @LongTest
    void moduleCompileErrorShowsFileAndLine() throws IOException {
        startDeeperTrack();
        Path latch = Path.of(copy, LATCH);
        Files.writeString(latch, Files.readString(latch).replace("return firstFailure.get() != null;", "return 1;"));

        assertThat(learn("check", "week1", "failure-latch")).isEqualTo(1);

        assertThat(run.output()).contains("does not compile, so no test was run", latch + ":", ": incompatible types");
    }

    @Test
    @LongTest
    void stubHasNoImportOfOurSolutionAndACompileErrorNamesAMissingOne() throws IOException {
        assertThat(learn("start", "week1")).isZero();
        Path budget = Path.of(copy, "week1-wal/src/main/java/kvstore/simple/log/GroupCommit.java");
        assertThat(budget).content().doesNotContain("CompletableFuture");
        Files.writeString(
                budget,
                Files.readString(budget)
                        .replace("return store;", "new CompletableFuture<>(); new ReentrantLock(); return store;"));

        assertThat(learn("check", "week1", "fsync-budget")).isEqualTo(1);

        assertThat(run.output())
                .contains(
                        budget + ":",
                        "add:      import java.util.concurrent.CompletableFuture;",
                        "add:      import java.util.concurrent.locks.ReentrantLock;");
    }

    @Test
    @LongTest
    void finishedExerciseOffersOurSolutionAndFinishedWeekNamesTheNext() throws IOException {
        assertThat(learn("start", "week1")).isZero();
        assertThat(learn("solution", "week1", "--put")).isZero();
        Path store = Path.of(copy, "week1-wal/src/main/java/kvstore/naive/map/NaiveStore.java");
        Files.writeString(store, Files.readString(store).replace("/naive-write\n", "/naive-write\n// mine\n"));

        assertThat(learn("check", "week1", "naive-write")).isZero();
        assertThat(run.output()).contains("Compare yours with our solution: ./kv learn solution week1 naive-write");

        assertThat(learn("check", "week1")).isZero();
        assertThat(run.output()).endsWith("Next week: ./kv learn start week2\n");
    }

    @Test
    @LongTest
    void aTestThatIsNotOursAnyMoreIsMentioned() throws IOException {
        startDeeperTrack();
        Path test = Path.of(copy, "week1-wal/src/test/java/kvstore/wal/FailureLatchTest.java");
        Files.writeString(test, Files.readString(test) + "// mine\n");

        learn("check", "week1", "file-header");

        assertThat(run.output())
                .contains(
                        "Note: week1-wal/src/test/java/kvstore/wal/FailureLatchTest.java differs from the repository's");
    }

    @Test
    @LongTest
    void anExerciseThatNeedsAnEarlierOneLeadsToThat() {
        learn("start", "week5");

        assertThat(learn("check", "week5", "merge")).isEqualTo(1);

        assertThat(run.output())
                .contains("merge needs an earlier exercise.\n\nNext: owners, ")
                .doesNotContain("hint");
    }

    @Test
    @LongTest
    void aMarkerThatIsGoneIsMentioned() throws IOException {
        startDeeperTrack();
        Path latch = Path.of(copy, LATCH);
        Files.writeString(latch, Files.readString(latch).replace("// exercise ends", ""));

        learn("check", "week1", "file-header");

        assertThat(run.output())
                .containsOnlyOnce("Note: a marker")
                .contains(
                        " is missing in ",
                        "FailureLatch.java; without it, 'kv learn solution --put' does not work there.");
    }

    @Test
    void aSolutionIsPrintedWithItsPlaceAndNothingIsChanged() {
        assertThat(run.kv("learn", "solution", "week1", "failure-latch")).isZero();

        assertThat(run.output())
                .contains(
                        "store/wal/src/main/java/kvstore/wal/FailureLatch.java:",
                        "throw new WritesStoppedException(failure);",
                        "firstFailure.compareAndSet(null, failure);")
                .doesNotContain("// exercise");
    }

    @Test
    void solutionBacksUpReplacedCode() throws IOException {
        startDeeperTrack();
        Path latch = Path.of(copy, LATCH);
        String before = Files.readString(latch);

        learn("solution", "week1", "failure-latch", "--put");
        learn("solution", "week1", "failure-latch", "--put");

        assertThat(latch.resolveSibling("FailureLatch.java.mine")).hasContent(before);
        assertThat(latch.resolveSibling("FailureLatch.java.mine2")).exists();
        assertThat(Files.readString(latch)).contains("compareAndSet").doesNotContain("not done yet");
    }

    @Test
    void aDeeperExerciseBeginsWhenItIsAskedFor() throws IOException {
        learn("start", "week2");
        learn("start", "week2", "entry");
        Path list = Path.of(copy, "week2-lsm/src/main/java/kvstore/memtable/SkipList.java");
        assertThat(list).content().doesNotContain("is not done yet");

        assertThat(learn("start", "week2", "search")).isZero();

        assertThat(list).content().contains("exercise week2/search is not done yet");
        assertThat(run.output())
                .contains("has the stub again; your version is in SkipList.java.mine", "Next: search, ");
    }

    @Test
    void aSolutionIsNotPutWhereItsMarkersAreGone() throws IOException {
        startDeeperTrack();
        Path latch = Path.of(copy, LATCH);
        List<String> lines = Files.readAllLines(latch).stream()
                .filter(line -> !line.contains("// exercise"))
                .toList();
        Files.write(latch, lines);

        assertThat(learn("solution", "week1", "failure-latch", "--put")).isEqualTo(4);

        assertThat(run.errors()).contains("has 0 of the 2 markers", "so nothing was changed");
        assertThat(Files.readAllLines(latch)).isEqualTo(lines);
    }

    @Test
    void noArgumentsPrintsAnOverview() {
        assertThat(run.kv("learn")).isEqualTo(2);

        assertThat(run.errors()).contains("learn needs a subcommand: kv learn start WEEK");
    }

    @Test
    void anEmptyNameOfADirectoryIsRefused() {
        assertThat(run.kv("learn", "start", "week1", "--into", "")).isEqualTo(2);

        assertThat(run.errors()).contains("--into needs the name of a directory, such as learn/week1");
    }

    @Test
    void signaturesCannotBeCombinedWithATask() {
        assertThat(learn("start", "week1", "mark", "--signatures")).isEqualTo(2);

        assertThat(run.errors()).contains("--signatures applies to a whole week");
    }

    @Test
    @LongTest
    void aCopyWithOnlySignaturesNamesTheMethodThatATestNeeds() {
        assertThat(learn("start", "week5", "--signatures")).isZero();
        assertThat(run.output()).contains("methods of week5 are left to write", "Ring.java");
        assertThat(learn("start", "week5", "ring")).isZero();

        assertThat(learn("check", "week5", "ring")).isEqualTo(1);

        assertThat(run.output()).contains("Next: Ring.", "Ring.java:").doesNotContain("Note: ");
    }

    @Test
    @LongTest
    void aMistakeThatOnlyTheFinalTestFindsIsReportedWithItsExercise() throws IOException {
        startSolved("week6", "week6-replication", "store/standby");
        String replication = "week6-replication/src/main/java/kvstore/replication/";
        edit(replication + "Lineage.java", "newest().epoch() + 1", "1 + newest().epoch()");
        edit(replication + "StandbyProgress.java", "operation) >= needed;", "operation) >= 2;");

        assertThat(learn("check", "week6")).isEqualTo(1);

        assertThat(run.output())
                .contains("fix   confirmed", "done  promotion", "Final test failed: ", "The mistake is in confirmed")
                .doesNotContain("All exercises of the production code");
    }

    @Test
    @LongTest
    void aFailedTestIsBlamedOnTheExerciseWithTheMistake() throws IOException {
        startSolved("week7", "week7-raft");
        edit(
                "week7-raft/src/main/java/kvstore/raft/RaftNode.java",
                "state.vote = null;",
                "state.vote = null; elections.restartTimer();");

        assertThat(learn("check", "week7", "compare-logs")).isEqualTo(1);

        assertThat(run.output())
                .contains("The mistake is in vote/terms", "Next: vote/terms, ", "./kv learn hint week7 vote/terms")
                .doesNotContain("isLogOlder");
    }

    @Test
    void raftRunsTheCopyThatIntoNames() {
        assertThat(run.kv("raft", "--mine", "--into", copy)).isEqualTo(4);

        assertThat(run.errors()).contains("there is no working copy of ", copy);
    }

    private void startDeeperTrack() {
        learn("start", "week1");
        assertThat(learn("start", "week1", "file-header")).isZero();
    }

    /** Creates a working copy that has the reference solutions of some modules, beginning with the week's own. */
    private void startSolved(String week, String... modules) throws IOException {
        learn("start", week);
        for (String module : modules) {
            Path ours = WeekArguments.root().resolve(module);
            try (Stream<Path> files = Files.walk(ours.resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path own = Path.of(copy, modules[0]).resolve(ours.relativize(file));
                    Files.createDirectories(own.getParent());
                    Files.write(own, Files.readAllBytes(file));
                }
            }
        }
    }

    private void edit(String file, String from, String to) throws IOException {
        Path path = Path.of(copy, file);
        assertThat(path).content().containsOnlyOnce(from);
        Files.writeString(path, Files.readString(path).replace(from, to));
    }

    private int learn(String... words) {
        String[] all = new String[words.length + 3];
        all[0] = "learn";
        System.arraycopy(words, 0, all, 1, words.length);
        all[words.length + 1] = "--into";
        all[words.length + 2] = copy;
        return run.kv(all);
    }
}
