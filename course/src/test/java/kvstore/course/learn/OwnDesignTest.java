package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK1;
import static kvstore.course.learn.Week.WEEK2;
import static kvstore.course.learn.Week.WEEK3;
import static kvstore.course.learn.Week.WEEK4;
import static kvstore.course.learn.Week.WEEK7;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.own.lsm.OwnLsmEngine;
import kvstore.repeat.LongTest;
import kvstore.simple.server.ServerEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a component that is written from an empty file reaches a copy, the commands, later weeks and the export. */
class OwnDesignTest {
    private final Student student;
    private final Path root;
    private final Run run;
    private final List<String> notes = new ArrayList<>();

    OwnDesignTest(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        root = StarterHarness.root();
        run = new Run(directory.resolve("unused"))
                .variable("KV_WORKING_COPY", student.copy(WEEK1).toString());
    }

    @Test
    void filesArriveOnRequestWithoutOurDesign() throws IOException {
        student.solve(WEEK1);
        assertThat(student.source(WEEK1, "own/map/OwnMap")).doesNotExist();

        assertThat(learn(WEEK1, "start", "own-map")).isZero();

        assertThat(student.source(WEEK1, "own/map/OwnMap"))
                .content()
                .contains(Task.NOT_DONE)
                .doesNotContain("SimpleMap");
        assertThat(learn(WEEK1, "solution", "own-map")).isEqualTo(2);
        assertThat(run.errors()).contains("you design it");
    }

    @Test
    void entryClassThatIsReplacedWholeIsNoConflict() throws IOException {
        Learning.of(WEEK1, root).start(student.copy(WEEK1));
        assertThat(learn(WEEK1, "start", "own-map")).isZero();
        String mine = "package kvstore.own.map;\n\npublic final class OwnMap {}\n";
        Path entry = Files.writeString(student.source(WEEK1, "own/map/OwnMap"), mine);

        CopyUpdate.open(Exercises.of(WEEK1, root), student.copy(WEEK1), notes::add);

        assertThat(entry).hasContent(mine);
    }

    @Test
    @LongTest
    void checkStopsAtTheFirstStageThatFails() throws IOException {
        student.solve(WEEK1);
        write(WEEK1, "own/map/OwnMap");
        student.prepend(
                WEEK1, "own/map/OwnMap", "own-map", "if (disk != null) throw new IllegalStateException(\"marker\");");

        assertThat(learn(WEEK1, "check", "own-map")).isEqualTo(1);

        assertThat(run.output()).containsOnlyOnce("next  own-map/").contains("open  own-map/", "marker");
        assertThat(WhoseCode.finished(Exercises.of(WEEK1, root), copy(WEEK1)).design())
                .isEmpty();
    }

    @Test
    @LongTest
    void designThatDoesNotCompileLeavesTheGuidedCodeUsable() throws IOException {
        student.solve(WEEK1);
        write(WEEK1, "own/map/OwnMap");
        Files.createDirectory(student.source(WEEK1, "own/map/OwnMap").resolveSibling("log"));
        Files.writeString(student.source(WEEK1, "own/map/log/Draft"), "not Java yet");

        assertThat(learn(WEEK1, "check", "simple-append")).as(run::output).isZero();
        assertThat(run.kv("--mine", "-e", "simple-map", "put", "a", "1"))
                .as(run::errors)
                .isZero();
    }

    @Test
    @LongTest
    void storeOfTheGuidedEngineAdvisesANameThatOpensIt() throws IOException {
        student.solve(WEEK1);
        write(WEEK1, "own/map/OwnMap");
        String store = student.copy(WEEK1).resolve("data/guided").toString();
        run.kv("-e", "week1", "-d", store, "put", "a", "1");

        assertThat(run.kv("--mine", "-e", "week1", "-d", store, "get", "a")).isEqualTo(4);

        assertThat(run.errors()).contains("--mine --engine my-week1");
        assertThat(run.kv("--mine", "--engine", "my-week1", "-d", store, "get", "a"))
                .isZero();
    }

    @Test
    @LongTest
    void commandsRunAWrittenDesignAndSaySo() throws IOException {
        student.solve(WEEK1);
        write(WEEK1, "own/map/OwnMap");

        assertThat(run.kv("--mine", "put", "a", "1")).as(run::errors).isZero();
        assertThat(run.errors()).contains("Your code: own-map for week1");
        assertThat(engineIn(student.copy(WEEK1).resolve("data/own-map"))).isEqualTo("own-map");

        assertThat(run.kv("--mine", "-e", "week1", "stats")).as(run::errors).isZero();
        assertThat(run.errors()).contains("Your code: own-map for week1", "add -e my-week1");
        assertThat(run.output()).contains("memtable_size: -", "recovery_bytes_read: ");

        assertThat(run.kv("--mine", "-e", "my-week1", "watch", "--listing", "0", "--paused", "--plain"))
                .as(run::errors)
                .isZero();
        assertThat(run.output()).startsWith("kv watch | my-week1 |");

        assertThat(run.kv("crash-lab", "--mine", "-e", "own-map", "--plain", "--scenario", "reopen"))
                .as(run::errors)
                .isZero();
        assertThat(run.output()).contains("\nown-map", "\nweek1");

        assertThat(run.kv("compare", "--mine", "own-map", "--runs=1", "--num=100,200", "--workloads=fillrandom"))
                .as(run::errors)
                .isZero();
        assertThat(run.output())
                .contains("All results were correct", "own-map against week1", "my-week1 against week1")
                .containsPattern("write amplification( +[0-9.]+){3}\n");
    }

    @Test
    @LongTest
    void serversUseAnOwnTreeOnlyOnceItCompactsAndKeepTheirExistingStores() throws Exception {
        student.solve(WEEK2, WEEK3, WEEK4);
        write(WEEK2, "own/lsm/OwnLsm");
        pass(WEEK2);
        new OwnLsmEngine()
                .open(student.directory().resolve("tree"), StoreOptions.defaults())
                .close();
        write(WEEK3, "own/leveled/OwnLeveled");
        assertThat(engineOfServer("old")).isEqualTo("simple-leveled");
        assertThat(notes).contains("own-lsm does not compact, so it opens only its existing stores.");

        pass(WEEK3);

        assertThat(engineOfServer("new")).isEqualTo("own-leveled");
        assertThat(engineOfServer("old")).isEqualTo("simple-leveled");
        assertThat(engineOfServer("tree")).isEqualTo("own-lsm");
    }

    @ParameterizedTest
    @CsvSource({
        "WEEK1, own/map/OwnMap, 2",
        "WEEK2, own/lsm/OwnLsm, 3",
        "WEEK3, own/leveled/OwnLeveled, 4",
        "WEEK7, own/raft/OwnRaft, 8"
    })
    void passedDesignCountsAsItsWeek(Week week, String entry, int next) throws IOException {
        Learning.of(week, root).start(student.copy(week));
        write(week, entry);
        assertThat(CourseStatus.of(root, student.directory()).getLast()).contains("check " + week + " own-");
        assertThat(CourseStatus.position(root, student.copy(week)).task()).startsWith("own-");

        pass(week);

        List<String> status = CourseStatus.of(root, student.directory());
        assertThat(status).anyMatch(row -> row.startsWith(week + " ") && row.contains("counts as the week"));
        assertThat(status.getLast()).startsWith("Next: ./kv learn start week" + next);
    }

    @Test
    @LongTest
    void debuggingExerciseWorksBesideADesignWithoutTheGuidedTables() throws IOException {
        Learning.of(WEEK2, root).start(student.copy(WEEK2));
        write(WEEK2, "own/lsm/OwnLsm");

        assertThat(learn(WEEK2, "check", "debug-store")).isEqualTo(1);
        assertThat(run.output()).contains("a state that never existed").doesNotContain(Task.NOT_DONE);

        learn(WEEK2, "solution", "debug-store", "--put");
        assertThat(learn(WEEK2, "check", "debug-store")).as(run::output).isZero();
    }

    @Test
    @LongTest
    void exportOfATreeWithoutCompactionCreatesStoresThatCompact() throws IOException {
        for (Week unfinished : List.of(WEEK1, WEEK2, WEEK3)) {
            Learning.of(unfinished, root).start(student.copy(unfinished));
        }
        write(WEEK2, "own/lsm/OwnLsm");
        pass(WEEK2);
        Path export = student.directory().resolve("export");

        List<String> lines = Export.write(root, student.directory(), export, notes::add);

        assertThat(export.resolve("src/main/resources/META-INF/services/kvstore.simple.adapter.StoreFactory"))
                .hasContent("kvstore.simple.leveled.SimpleLeveledFactory\nkvstore.own.lsm.OwnLsmEngine");
        for (String name : List.of("log/WriteAheadLog", "lsm/MemTable", "leveled/LeveledTables")) {
            assertThat(export.resolve("src/main/java/kvstore/simple/" + name + ".java"))
                    .content()
                    .doesNotContain(Task.NOT_DONE);
        }
        assertThat(lines).contains("own-lsm does not compact, so it opens only its existing stores.");
    }

    @Test
    @LongTest
    void ownNodeRunsOnOurCodeOfTheSkippedExercises() throws IOException {
        Learning.of(WEEK7, root).start(student.copy(WEEK7));
        write(WEEK7, "own/raft/OwnRaft");
        pass(WEEK7);
        PrintStream errors = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        Environment environment = new Environment(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), errors, Map.of(), Terminals.none());

        String classPath = new StudentCode(environment).classPath(WEEK7, student.copy(WEEK7));

        assertThat(Exercises.sources(Path.of(classPath.split(File.pathSeparator, 2)[0]), ""))
                .contains("kvstore/own/raft/OwnRaft.class")
                .doesNotContain("kvstore/raft/store/LogStore.class");
    }

    @Test
    @LongTest
    void allCommandsAgreeOnWhoseCodeRunsInTwoLines() throws IOException {
        Learning.of(WEEK2, root).start(student.copy(WEEK2));
        Learning.of(WEEK7, root).start(student.copy(WEEK7));
        write(WEEK7, "own/raft/OwnRaft");
        pass(WEEK7);
        student.solve(Week.WEEK9);
        String ours = "Our code: week1, week2 (simple-chunk-write is not written yet), week3, week4, week5, week8";
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        StudentCode code = new StudentCode(new Environment(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                new PrintStream(errors, true, UTF_8),
                Map.of(),
                Terminals.none()));

        code.together(() ->
                code.classPath(WEEK7, student.copy(WEEK7)) + code.classPath(Week.WEEK9, student.copy(Week.WEEK9)));

        assertThat(errors.toString(UTF_8).lines()).containsExactly("Your code: own-raft for week7, week9", ours);
        assertThat(Export.write(root, student.directory(), student.directory().resolve("export"), notes::add))
                .containsSequence("Your code: own-raft for week7, week9", ours);
        assertThat(CourseStatus.of(root, student.directory())).containsSequence("Your code: own-raft for week7", ours);
        assertThat(learn(Week.WEEK9, "check", "project/routing"))
                .as(run::output)
                .isZero();
        assertThat(run.output().lines()).startsWith("Your code: own-raft for week7", ours);
    }

    @Test
    @LongTest
    void exportOfOwnDesignsAloneStartsTheirServers() throws IOException {
        for (Week week : List.of(WEEK3, WEEK7)) {
            Learning.of(week, root).start(student.copy(week));
            write(week, week == WEEK3 ? "own/leveled/OwnLeveled" : "own/raft/OwnRaft");
            pass(week);
        }
        Path export = student.directory().resolve("export");

        Export.write(root, student.directory(), export, notes::add);

        assertThat(export.resolve("pom.xml")).content().contains("GroupMain");
        assertThat(export.resolve("src/main/resources/META-INF/services/kvstore.StorageEngine"))
                .hasContent("kvstore.own.leveled.OwnLeveledEngine");
    }

    @Test
    @LongTest
    void exportRunsAPassedDesignAndHasItsTests() throws IOException {
        student.solve(WEEK1);
        write(WEEK1, "own/map/OwnMap");
        pass(WEEK1);
        Path export = student.directory().resolve("export");

        Export.write(root, student.directory(), export, note -> {});

        assertThat(export.resolve("src/main/resources/META-INF/services/kvstore.simple.adapter.StoreFactory"))
                .hasContent("kvstore.own.map.OwnMapEngine\nkvstore.simple.map.SimpleMapFactory");
        assertThat(export.resolve("src/main/java/kvstore/own/map/Helper.java")).exists();
        assertThat(export.resolve("src/test/java/kvstore/own/map/OwnMapTest.java"))
                .exists();
        assertThat(export.resolve("README.md")).content().contains("my own design", "`week1/own-map`");
    }

    /** Writes a design that delegates to the guided code, and has a class of its own. */
    private void write(Week week, String entry) throws IOException {
        Exercises exercises = Exercises.of(week, root);
        Task task = exercises.ownTask().orElseThrow();
        new SolutionInserter(exercises, CopyUpdate.open(exercises, student.copy(week), Track.OWN, note -> {})).of(task);
        String folder = entry.substring(0, entry.lastIndexOf('/'));
        Files.writeString(
                student.source(week, folder + "/Helper"),
                "package kvstore." + folder.replace('/', '.') + "; class Helper {}");
        student.prepend(week, entry, task.name(), "new Helper();");
    }

    private void pass(Week week) throws IOException {
        Authorship.record(copy(week), Exercises.of(week, root).ownTask().orElseThrow(), Authorship.Event.PASSED);
    }

    /** Opens a store as week 4's server would, and returns the engine that owns it. */
    private String engineOfServer(String name) throws Exception {
        Path store = student.directory().resolve(name);
        Exercises exercises = Exercises.of(WEEK4, root);
        List<WhoseCode> earlier = WhoseCode.beneath(exercises, copy(WEEK4), Track.MAIN, notes::add);
        EngineBuild build = new EngineBuild(exercises, copy(WEEK4), Track.MAIN, earlier);
        notes.addAll(WhoseCode.lines(earlier));
        URL classes = build.compile().classes().get(0).toUri().toURL();
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, previous)) {
            Thread.currentThread().setContextClassLoader(loader);
            new ServerEngine().open(store, StoreOptions.defaults()).close();
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
        return engineIn(store);
    }

    private static String engineIn(Path store) throws IOException {
        return DataDirectory.engineOf(store, RealDisk.instance()).orElseThrow();
    }

    private WorkingCopy copy(Week week) throws IOException {
        return WorkingCopy.in(student.copy(week), week, root);
    }

    private int learn(Week week, String command, String task, String... options) {
        List<String> words =
                new ArrayList<>(List.of("learn", command, week.toString(), task, "--into=" + student.copy(week)));
        words.addAll(List.of(options));
        return run.kv(words.toArray(String[]::new));
    }
}
