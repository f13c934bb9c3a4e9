package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.Run;
import kvstore.cli.terminal.AtomicFile;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --mine}, and how a week builds on the student's earlier weeks. */
class StudentCodeTest {
    private static final String MAP = "week1/week1-wal/src/main/java/kvstore/simple/map/SimpleMap.java";
    private static final String LOG = "week1/week1-wal/src/main/java/kvstore/simple/log/WriteAheadLog.java";
    private static final String APPEND = "byte[] payload =";
    private static final String FAILING_APPEND =
            "if (!batch.isEmpty()) throw new IllegalStateException(\"marker\"); " + APPEND;

    private final Path directory;
    private final Run run;

    StudentCodeTest(@TempDir Path directory) {
        this.directory = directory;
        run = new Run(directory.resolve("data"));
    }

    @Test
    @GateTest
    void storeIsInTheWorkingCopyWhateverTheEnvironmentNames() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        run.variable("KV_CONNECT", "not an address");

        assertThat(run.input("PUT a stored\n").kv("--mine")).isZero();
        assertThat(run.kv("get", "a", "--mine")).isZero();

        assertThat(run.output()).contains("stored");
        assertThat(directory.resolve("week1/data/simple-map/wal.log")).exists();
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--mine raft stop",
                "--mine --connect invalid!",
                "crash-lab replication --mine",
                "crash-lab --mine --bugs"
            })
    void commandThatCannotRunTheStudentsCodeIsRejected(String command) {
        assertThat(run.kv(command.split(" "))).isEqualTo(2);

        assertThat(run.errors()).contains("--mine");
    }

    @ParameterizedTest
    @CsvSource({
        "put a 1, is not done yet; write it in",
        "compare, is not finished; write simple-",
        "crash-lab, is not finished; write simple-"
    })
    @LongTest
    void unfinishedExerciseIsNamed(String command, String message) {
        start(Week.WEEK1);

        assertThat(run.kv(("--mine " + command).split(" "))).isEqualTo(2);

        assertThat(run.errors()).contains(message);
    }

    @Test
    @LongTest
    void editIsRecompiledAndErrorsHaveFileAndLine() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        assertThat(run.kv("--mine", "put", "a", "1")).isZero();
        edit(MAP, "log.sync();", "log.fsync();");

        assertThat(run.kv("--mine", "put", "a", "1")).isEqualTo(2);

        assertThat(run.errors()).contains("SimpleMap.java:", "cannot find symbol", "does not compile");
    }

    @Test
    @LongTest
    void ownFirstWeekIsUsedThroughOurVersionOfASkippedWeek() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        edit(LOG, APPEND, FAILING_APPEND);
        start(Week.WEEK2);
        solve(Week.WEEK3, Track.MAIN);

        assertThat(run.kv("--mine", "put", "a", "1")).isNotZero();

        assertThat(run.errors())
                .containsSubsequence("Your code: week1, week3\n", "Our code: week2 (", "WriteAheadLog.java:", "marker");
    }

    @Test
    @LongTest
    void lockFileOfAnEditorIsNotCompiled() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        Files.writeString(directory.resolve(LOG).resolveSibling(".#Payload.java"), "user@host.123:456");

        assertThat(run.kv("--mine", "put", "a", "1")).as(run::errors).isZero();
    }

    @Test
    @LongTest
    void ownPackageOfAnEarlierWeekIsCompiled() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        AtomicFile.install(
                directory.resolve("week1/week1-wal/src/main/java/mine/Trace.java"),
                "package mine; public class Trace {}".getBytes(UTF_8));
        edit(LOG, APPEND, "new mine.Trace(); " + APPEND);
        solve(Week.WEEK2, Track.MAIN);

        assertThat(run.kv("--mine", "put", "a", "1")).as(run::errors).isZero();
    }

    @Test
    @LongTest
    void checkAttributesAFailureToTheEarlierWeek() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        edit(LOG, APPEND, FAILING_APPEND);
        solve(Week.WEEK2, Track.MAIN);

        assertThat(run.kv("learn", "check", "2", "--into", copy(Week.WEEK2))).isEqualTo(1);

        assertThat(run.output()).contains("Your code: week1", "passes with our code of the earlier weeks");
    }

    @Test
    @LongTest
    void mainPathIsCompletedWhileTheTunedTrackIsUnsolved() throws IOException {
        for (Week week : Week.withEngines()) {
            solve(week, Track.MAIN);

            assertThat(run.kv("learn", "check", week.toString(), "--into", copy(week)))
                    .as(run::output)
                    .isZero();

            assertThat(run.output()).contains("Final test passed").doesNotContain("Our code:");
        }
    }

    @Test
    void productionEngineHasNoVersionOfTheStudent() {
        assertThat(run.kv("--mine", "-e", "leveled", "get", "a")).isEqualTo(2);

        assertThat(run.errors()).contains("the engine leveled has no exercises", "week3");
    }

    @Test
    @LongTest
    void crashLaboratoryFindsAMissingFsyncOnlyInTheStudentsEngine() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        edit(MAP, "log.sync();", "");

        assertThat(run.kv("crash-lab", "--mine", "--plain", "--scenario", "reopen"))
                .isEqualTo(3);

        assertThat(run.output())
                .containsPattern("again: .* --engine my-week1 .* --mine")
                .doesNotContain("simple-map")
                .containsPattern("\nmy-week1.{48,}\nweek1.{1,41}\n"); // only the first row reaches the column LOST
    }

    @Test
    @LongTest
    void compareMeasuresTheStudentsClassesBesideOurs() throws IOException {
        solve(Week.WEEK1, Track.MAIN);
        edit(LOG, APPEND, FAILING_APPEND);

        run.kv("compare", "--mine", "week1", "week2", "--runs=1", "--num=100", "--workloads=fillrandom");

        assertThat(run.output() + run.errors())
                .contains("my-week1 in the warm-up", "marker", "my-week2 is left out")
                .doesNotContainPattern("(?<!my-)week1 in ");
    }

    @Test
    @LongTest
    void stepsSwitchTheLessonsOnInTheStudentsClasses() throws IOException {
        solve(Week.WEEK1, Track.MAIN);

        assertThat(run.kv("compare", "--mine", "--steps", "--runs=1", "--num=20", "--workloads=fillheap"))
                .as(run::errors)
                .isZero();

        assertThat(run.output()).containsPattern("my-week1 +\\+durability").contains("gain lost in power cut");
    }

    private void start(Week week) {
        assertThat(run.kv("learn", "start", week.toString(), "--into", copy(week)))
                .isZero();
        run.variable("KV_WORKING_COPY", copy(week));
    }

    private void solve(Week week, Track track) throws IOException {
        start(week);
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        WorkingCopy copy = CopyUpdate.open(exercises, Path.of(copy(week)), track, note -> {});
        for (Task task : exercises.tasks(track)) {
            new SolutionInserter(exercises, copy).of(task);
        }
    }

    private String copy(Week week) {
        return directory.resolve(week.toString()).toString();
    }

    private void edit(String file, String from, String to) throws IOException {
        Path path = directory.resolve(file);
        assertThat(path).content().containsOnlyOnce(from);
        Files.writeString(path, Files.readString(path).replace(from, to));
    }
}
