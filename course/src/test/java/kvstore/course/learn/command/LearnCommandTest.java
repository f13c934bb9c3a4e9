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
    private static final String STORE = "week1-wal/src/main/java/kvstore/naive/map/NaiveStore.java";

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

        assertThat(learn("check", "week1", "naive-write")).isEqualTo(1);
        assertThat(run.output())
                .contains("next  naive-write", "NaiveStore.java:", "rule   P1 ", "docs/contracts/")
                .contains("  test   ", "NaiveStoreTest.java:", "kv learn check week1")
                .doesNotContain("hint", "First failing test", "not done yet");

        assertThat(learn("solution", "week1", "naive-write", "--put")).isZero();
        assertThat(learn("check", "week1", "naive-write")).isZero();
        assertThat(run.output())
                .containsSubsequence(
                        "done  naive-write",
                        "Done.\nA final test can still find mistakes: 'kv learn check week1' runs it",
                        "\n\nNext: naive-replay, ")
                .doesNotContain("Note: ");
    }

    @Test
    @GateTest
    void aFailureComesFirstThenASmallHintAndTheWholeOneOnRequest() throws IOException {
        learn("start", "week1");
        learn("solution", "week1", "naive-write", "--put");
        edit(
                STORE,
                "byte[] line = (key + \"=\"",
                "System.out.println(42); map.put(key, value); byte[] line = (key + \"=\"");

        learn("check", "week1", "naive-write");

        assertThat(run.output())
                .containsSubsequence(
                        "First failing test: NaiveStoreTest#failedAppendLeavesTheMapUnchanged",
                        "NaiveStoreTest.java:",
                        "Printed during this test:",
                        "| 42",
                        "hint   Change the map only",
                        "more   ./kv learn hint week1 naive-write",
                        "Next: naive-write")
                .doesNotContain("getBytes", "again: mvn", "  seed ", "promise: ");
        assertThat(learn("hint", "week1", "naive-write")).isZero();
        assertThat(run.output()).contains("Build the line", "getBytes(UTF_8)", "week1/00-naive-store.md, step 1");
    }

    @Test
    @GateTest
    void checkWithoutAWeekContinuesInTheCopy() {
        assertThat(learn("check")).isEqualTo(4);
        assertThat(run.errors()).contains("there is no working copy in ", "kv learn start week1");
        learn("start", "week5");
        learn("solution", "week5", "simple-ring", "--put");

        assertThat(learn("check")).isEqualTo(1);

        assertThat(run.output()).contains("Checking week5.", "done  simple-ring", "Next: simple-router");
    }

    @Test
    void hintsOpenOneAtATime() {
        assertThat(learn("hint", "week1", "fsync-budget")).isZero();
        assertThat(run.output())
                .contains("Hint 1 of 3.", "Next hint: ./kv learn hint week1 fsync-budget 2")
                .doesNotContain("leader");

        assertThat(learn("hint", "week1", "fsync-budget", "3")).isZero();
        assertThat(run.output()).contains("Hint 3 of 3. Use two locks.");

        assertThat(learn("hint", "week1", "fsync-budget", "4")).isEqualTo(2);
        assertThat(run.errors()).contains("fsync-budget has no hint 4, only hints 1 to 3");
    }

    @Test
    void theCopysPageHasTheHintsFolded() throws IOException {
        learn("start", "week1");

        assertThat(Path.of(copy, "README.md"))
                .content()
                .contains("<details><summary><code>naive-write</code></summary>\n\nBuild the line ")
                .contains("<code>own-map/crash</code>, hint 2</summary>\n\nGive each batch ");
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
        assertThat(learn("solution", "week1", "naive-wrte")).isEqualTo(2);

        assertThat(run.errors())
                .contains("there is no task 'naive-wrte' in week1, only naive-write, ", "did you mean naive-write?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check week1", "check week1 --watch", "solution week1 naive-write --put"})
    void missingWorkingCopyPrintsHowToCreateOne(String command) {
        assertThat(learn(command.split(" "))).isEqualTo(4);

        assertThat(run.errors())
                .contains("there is no working copy of week1 in ", "'kv learn start week1 --into ", "' makes one");
    }

    @Test
    @LongTest
    void aFileThatIsMissingIsAddedAgainWithItsExercise() throws IOException {
        learn("start", "week1");
        String before = Files.readString(Path.of(copy, STORE));
        Files.delete(Path.of(copy, STORE));

        learn("check", "week1", "naive-write");

        assertThat(run.output()).contains("NaiveStore.java was added.");
        assertThat(Path.of(copy, STORE)).hasContent(before);
    }

    @Test
    @LongTest
    void moduleCompileErrorShowsFileAndLine() throws IOException {
        learn("start", "week1");
        Path store = Path.of(copy, STORE);
        Files.writeString(store, Files.readString(store).replace("log.close();", "int count = log;"));

        assertThat(learn("check", "week1", "naive-write")).isEqualTo(1);

        assertThat(run.output()).contains("does not compile, so no test was run", store + ":", ": incompatible types");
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
        learn("start", "week1");
        Path test = Path.of(copy, "week1-wal/src/test/java/kvstore/naive/map/NaiveStoreTest.java");
        Files.writeString(test, Files.readString(test) + "// mine\n");

        learn("check", "week1", "naive-write");

        assertThat(run.output())
                .contains(
                        "Note: week1-wal/src/test/java/kvstore/naive/map/NaiveStoreTest.java differs from the repository's");
    }

    @Test
    @LongTest
    void anExerciseThatNeedsAnEarlierOneLeadsToThat() {
        learn("start", "week5");

        assertThat(learn("check", "week5", "simple-router")).isEqualTo(1);

        assertThat(run.output())
                .contains("simple-router needs an earlier exercise.\n\nNext: simple-ring, ")
                .doesNotContain("hint");
    }

    @Test
    @LongTest
    void aMarkerThatIsGoneIsMentioned() throws IOException {
        learn("start", "week1");
        Path store = Path.of(copy, STORE);
        Files.writeString(store, Files.readString(store).replace("// exercise ends", ""));

        learn("check", "week1", "naive-write");

        assertThat(run.output())
                .containsOnlyOnce("Note: a marker")
                .contains(
                        " is missing in ",
                        "NaiveStore.java; without it, 'kv learn solution --put' does not work there.");
    }

    @Test
    void aSolutionIsPrintedWithItsPlaceAndNothingIsChanged() {
        assertThat(run.kv("learn", "solution", "week1", "naive-write")).isZero();

        assertThat(run.output())
                .contains(
                        "week1-wal/src/main/java/kvstore/naive/map/NaiveStore.java:",
                        "map.put(key, value);",
                        "log.force();")
                .doesNotContain("// exercise");
    }

    @Test
    void solutionBacksUpReplacedCode() throws IOException {
        learn("start", "week1");
        Path store = Path.of(copy, STORE);
        String before = Files.readString(store);

        learn("solution", "week1", "naive-write", "--put");
        learn("solution", "week1", "naive-write", "--put");

        assertThat(store.resolveSibling("NaiveStore.java.mine")).hasContent(before);
        assertThat(store.resolveSibling("NaiveStore.java.mine2")).exists();
        assertThat(Files.readString(store)).contains("log.force();").doesNotContain("naive-write is not done yet");
    }

    @Test
    void optionalExerciseBeginsWhenItIsAskedFor() throws IOException {
        learn("start", "week8");

        assertThat(learn("start", "week8", "members")).isZero();

        assertThat(run.output()).contains("has the stub again; your version is in ", "Next: members");
    }

    @Test
    void finalProjectHasNoSignatures() {
        assertThat(learn("start", "week9", "--signatures")).isEqualTo(2);

        assertThat(run.errors()).contains("leave out --signatures");
        assertThat(Path.of(copy)).doesNotExist();
    }

    @Test
    void aSolutionIsNotPutWhereItsMarkersAreGone() throws IOException {
        learn("start", "week1");
        Path store = Path.of(copy, STORE);
        List<String> lines = Files.readAllLines(store).stream()
                .filter(line -> !line.contains("// exercise"))
                .toList();
        Files.write(store, lines);

        assertThat(learn("solution", "week1", "naive-write", "--put")).isEqualTo(4);

        assertThat(run.errors()).contains("has 0 of the 4 markers", "so nothing was changed");
        assertThat(Files.readAllLines(store)).isEqualTo(lines);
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
        assertThat(learn("start", "week1", "naive-write", "--signatures")).isEqualTo(2);

        assertThat(run.errors()).contains("--signatures applies to a whole week");
    }

    @Test
    @LongTest
    void aCopyWithOnlySignaturesNamesTheMethodThatATestNeeds() {
        assertThat(learn("start", "week5", "--signatures")).isZero();
        assertThat(run.output()).contains("methods of week5 are left to write", "Ring.java");

        assertThat(learn("check", "week5", "simple-ring")).isEqualTo(1);

        assertThat(run.output()).contains("Next: Ring.", "Ring.java:").doesNotContain("Note: ");
    }

    @Test
    @LongTest
    void aMistakeThatOnlyTheFinalTestFindsIsReportedWithItsExercise() throws IOException {
        startSolved("week6");
        // Only the random failovers promote a replica with more than ten changes.
        edit(
                "week6-replication/src/main/java/kvstore/simple/replication/Standby.java",
                "long epoch = state.epoch() + 1;",
                "if (log.position() > 10) return 0; long epoch = state.epoch() + 1;");

        assertThat(learn("check", "week6")).isEqualTo(1);

        assertThat(run.output())
                .contains(
                        "fix   simple-epochs",
                        "done  simple-acks",
                        "Final test failed: ",
                        "The mistake is in simple-epochs")
                .doesNotContain("All exercises of");
    }

    @Test
    @LongTest
    void aFailedTestIsBlamedOnTheExerciseWithTheMistake() throws IOException {
        startSolved("week7");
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

    private void startSolved(String week) {
        learn("start", week);
        assertThat(learn("solution", week, "--put")).isZero();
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
