package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import kvstore.cli.Run;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the update of copies that versions 0.2 to 0.9 have made. Those of 0.4 have checksums, but no base text. */
class ReleasedCopyTest {
    private static final String VERSION_06 = "baea370a";
    private static final String OWN_LINE = "// my own line\n";

    private final Student student;

    ReleasedCopyTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void copyOfVersion04KeepsItsEditsAndCompiles(Week week) throws IOException {
        assertEditsSurvive(week, createReleasedCopy(week));
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void copyOfVersion05KeepsItsEditsAndCompiles(Week week) throws IOException {
        List<String> sources = createCopy(week, "faab44a9");
        Path baseFile = student.copy(week).resolve(Baseline.FILE);
        byte[] base = Files.readAllBytes(baseFile);

        assertEditsSurvive(week, sources);

        assertThat(baseFile)
                .as("the base, which version 0.5 needs after a rollback")
                .hasBinaryContent(base);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void solvedCopyOfVersion07KeepsItsEditsAndPasses(Week week) throws IOException {
        Version07.restore(week, student);
        Version07.addOwnTest(week, student);
        Student.edit(student.copy(week).resolve("pom.xml"), "</modules>", "<module>tools</module>$0");
        Files.createDirectory(student.copy(week).resolve("tools"));

        assertEditsAreMerged(week, givenSources(week));

        assertThat(student.copy(week).resolve(week.pom())).content().containsOnlyOnce("<!-- my library -->");
        assertThat(MavenFiles.modulesOf(student.copy(week)))
                .contains("tools")
                .doesNotHaveDuplicates()
                .allSatisfy(
                        module -> assertThat(student.copy(week).resolve(module)).isDirectory());
        if (week == Week.WEEK12) { // all of its exercises were in the production code
            Learning.of(week, StarterHarness.root()).putAll(student.copy(week));
        }
        assertPasses(week);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void mainPathOfVersion08KeepsItsEditsAndPasses(Week week) throws IOException {
        RecordedCopies.MAIN_08.restore(week, student);

        assertEditsAreMerged(week, givenSources(week));

        assertCheckPasses(week);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void allTracksOfVersion08KeepTheirEditsAndPass(Week week) throws IOException {
        RecordedCopies.ALL_TRACKS_08.restore(week, student);

        assertEditsAreMerged(week, givenSources(week));

        assertCheckPasses(week);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void allTracksOfVersion09KeepTheirEditsAndPass(Week week) throws IOException {
        RecordedCopies.ALL_TRACKS_09.restore(week, student);

        assertEditsAreMerged(week, givenSources(week));

        assertCheckPasses(week);
    }

    /** Such a student has also written the methods that create and open tables, whose type was SSTable. */
    @Test
    @LongTest
    void finishedSignaturesOfWeek3InVersion08StillPass() throws IOException {
        RecordedCopies.MAIN_08.restore(Week.WEEK3, student);
        Files.createFile(student.copy(Week.WEEK3).resolve(WorkingCopy.SIGNATURES_ONLY));
        for (String name : List.of("Bloom", "CompactionPlan", "LeveledTables", "ManifestFile", "Version")) {
            Path file = student.source(Week.WEEK3, "simple/leveled/" + name);
            Files.writeString(file, Files.readString(file).replaceAll(" *// exercise .*\n", ""));
        }

        assertCheckPasses(Week.WEEK3);
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK2", "WEEK3"})
    @LongTest
    void finishedSignaturesOfVersion09StillPassAndKeepRedesignedClassesInABackup(Week week) throws IOException {
        RecordedCopies.ALL_TRACKS_09.restore(week, student);
        Files.createFile(student.copy(week).resolve(WorkingCopy.SIGNATURES_ONLY));
        for (String name : Exercises.of(week, StarterHarness.root()).coreFiles()) {
            Path file = student.copy(week).resolve(name);
            if (Files.exists(file)) {
                Files.writeString(file, OWN_LINE + Files.readString(file).replaceAll(" *// exercise .*\n", ""));
            }
        }

        assertCheckPasses(week);

        Path backup = CopyFiles.backupsOf(student.copy(week)).getLast();
        assertThat(Exercises.sources(backup, week.module()))
                .filteredOn(name -> name.matches(".*/(MemTable|LeveledTables)\\.java"))
                .singleElement()
                .satisfies(name -> assertThat(backup.resolve(name)).content().startsWith(OWN_LINE));
    }

    @Test
    @LongTest
    void policyOfVersion08ThatNamesTheTypeOfATableStillCompiles() throws IOException {
        RecordedCopies.MAIN_08.restore(Week.WEEK3, student);
        String policy = "simple/leveled/CompactionPolicy";
        Student.edit(
                student.source(Week.WEEK3, policy), "import java.util.List;", "$0import kvstore.simple.lsm.SSTable;");
        student.prepend(
                Week.WEEK3,
                policy,
                "write-budget",
                "List<SSTable> mine = tables.version().tables().stream().map(Table::file).toList(); // SSTable");

        update(Week.WEEK3);

        assertThat(student.source(Week.WEEK3, policy)).content().contains("// SSTable\n");
        assertCompiles(Week.WEEK3);
    }

    /** Version 0.8 asked for no compaction and no snapshots, so its LSM tree and its node are checked by stage. */
    @ParameterizedTest
    @CsvSource({
        "WEEK1, own-map",
        "WEEK2, own-lsm/reopen",
        "WEEK2, own-lsm/bounds",
        "WEEK2, own-lsm/crash",
        "WEEK7, own-raft/random"
    })
    @LongTest
    void ownDesignOfVersion08IsUnchangedAndPasses(Week week, String task) throws IOException {
        RecordedCopies.ALL_TRACKS_08.restore(week, student);
        Map<Path, String> design = new TreeMap<>();
        for (String name : Exercises.sources(student.copy(week), week.module() + "/src/main")) {
            if (Track.isOwn(name) && !name.endsWith("package-info.java")) {
                design.put(
                        student.copy(week).resolve(name),
                        Student.text(student.copy(week).resolve(name)));
            }
        }
        if (week == Week.WEEK2) { // its tree uses the log of its map
            RecordedCopies.ALL_TRACKS_08.restore(Week.WEEK1, student);
        }

        assertCheckPasses(week, task);

        assertThat(design).isNotEmpty();
        for (Map.Entry<Path, String> file : design.entrySet()) {
            assertThat(Student.text(file.getKey())).isEqualTo(file.getValue());
        }
    }

    /** Lists the classes and tests of a copy that came from us, other than those of an own design. */
    private List<String> givenSources(Week week) throws IOException {
        return Exercises.sources(student.copy(week), week.module() + "/src").stream()
                .filter(name -> name.matches(".*/kvstore/.*/\\w+\\.java") && !name.endsWith("/FirstTest.java"))
                .filter(name -> !Track.isOwn(name))
                .toList();
    }

    @Test
    @LongTest
    void interruptedUpdateOfVersion07IsCompletedByTheNext() throws IOException {
        AtomicInteger steps = new AtomicInteger();
        Map<String, String> expected = updateVersion07("complete", steps::incrementAndGet);
        assertThat(steps).hasValueGreaterThan(3);

        for (int step = 0; step < steps.get(); step++) {
            AtomicInteger left = new AtomicInteger(step);
            assertThat(updateVersion07("step" + step, () -> {
                        if (left.getAndDecrement() == 0) {
                            throw new CancellationException();
                        }
                    }))
                    .as("step %d", step)
                    .isEqualTo(expected);
        }
    }

    /** Updates an edited copy with both tracks, first with a hook and then without. Returns its files. */
    private Map<String, String> updateVersion07(String name, Runnable beforeWrite) throws IOException {
        Student other = new Student(student.directory().resolve(name));
        Path directory = other.copy(Week.WEEK1);
        Version07.restore(Week.WEEK1, other);
        Version07.addOwnTest(Week.WEEK1, other);
        other.prepend(Week.WEEK1, "naive/map/NaiveStore", "naive-write", "// my solution");
        Exercises exercises = Exercises.of(Week.WEEK1, StarterHarness.root());
        WorkingCopy copy =
                WorkingCopy.in(directory, Week.WEEK1, exercises.root(), new CopyFiles(directory, false, beforeWrite));
        try {
            new CopyUpdate(exercises, copy, note -> {}).run(Track.MAIN);
        } catch (CancellationException e) {
            CopyUpdate.open(exercises, directory, note -> {});
        }
        Map<String, String> files = new TreeMap<>();
        for (String file : Exercises.sources(directory, "")) {
            if (!file.startsWith("backup/")) {
                files.put(file, Baseline.read(directory.resolve(file)));
            }
        }
        return files;
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK7", "WEEK8"})
    @LongTest
    void solvedRaftOfVersion06KeepsItsEditsAndPasses(Week week) throws Exception {
        assertEditsSurvive(week, createCopy(week, VERSION_06));

        assertPasses(week);
    }

    /** In version 0.6, campaign included the pre-vote. The later exercises must work together with that solution. */
    @Test
    @LongTest
    void halfSolvedRaftOfVersion06CanBeFinished() throws Exception {
        createCopy(Week.WEEK7, VERSION_06);
        for (String name : List.of("raft/Elections", "raft/Leader", "raft/State")) {
            Path file = student.source(Week.WEEK7, name);
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replaceAll("// exercise week7/(vote|campaign)\n", "$0// my solution\n")
                            .replaceAll(
                                    "(?s)(// exercise (week7/(?:lead|replicate|commit))\n).*?( *// exercise ends)",
                                    "$1// A.\n// Read B.\nthrow new Error(\"exercise $2 is not done yet\");\n$3"));
        }
        Exercises exercises = Exercises.of(Week.WEEK7, StarterHarness.root());

        WorkingCopy copy = CopyUpdate.open(exercises, student.copy(Week.WEEK7), note -> {});

        List<String> unwritten = copy.state(exercises).unwritten(Track.MAIN);
        assertThat(unwritten).containsExactly("lead", "replicate", "commit", "old-terms", "check-quorum", "pipeline");
        for (Task task : exercises.tasks(Track.MAIN)) {
            if (!task.startsWithProgram() && copy.state(exercises).isOpen(task)) {
                new SolutionInserter(exercises, copy).of(task);
            }
        }
        assertPasses(Week.WEEK7);
    }

    @Test
    @LongTest
    void finishedSignaturesOfVersion06GetNoNewStubs() throws Exception {
        createCopy(Week.WEEK7, VERSION_06);
        Files.createFile(student.copy(Week.WEEK7).resolve(WorkingCopy.SIGNATURES_ONLY));

        assertPasses(Week.WEEK7);
    }

    @Test
    @LongTest
    void raftOfVersion02KeepsItsSolutionsAndPasses() throws Exception {
        createCopy(Week.WEEK7, "efd2955c^");
        Files.delete(student.copy(Week.WEEK7).resolve(Baseline.FILE));
        Files.delete(student.copy(Week.WEEK7).resolve(Checksums.FILE));
        Files.createFile(student.copy(Week.WEEK7).resolve("week7-raft/pom.xml"));
        student.prepend(Week.WEEK7, "raft/Leader", "commit", "// my commit");

        Learning.of(Week.WEEK7, StarterHarness.root())
                .put("persist", student.copy(Week.WEEK7)); // added in a later version

        assertPasses(Week.WEEK7);

        assertThat(student.source(Week.WEEK7, "raft/Leader"))
                .content()
                .contains("// exercise week7/old-terms\n// my commit\n", "// exercise week7/pipeline");
    }

    /** Solves only the budgets and debugging exercises, which no earlier version had and no store waits for. */
    private void assertPasses(Week week) throws IOException {
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        WorkingCopy copy = CopyUpdate.open(exercises, student.copy(week), note -> {});
        assertThat(copy.state(exercises).unwritten(Track.MAIN)).isEmpty();
        for (Task task : exercises.tasks(Track.MAIN)) {
            if (task.startsWithProgram()) {
                assertThat(copy.state(exercises).of(task)).isEqualTo(CopyState.State.STUB);
                new SolutionInserter(exercises, copy).of(task);
            }
        }
        assertCheckPasses(week);
    }

    private void assertCheckPasses(Week week, String... task) {
        Run run = new Run(student.directory());
        List<String> arguments = new ArrayList<>(List.of("learn", "check", week.toString()));
        arguments.addAll(List.of(task));
        arguments.add("--into=" + student.copy(week));

        assertThat(run.kv(arguments.toArray(String[]::new)))
                .as(() -> run.output() + run.errors())
                .isZero();
    }

    /** For a copy with all tracks. */
    private void assertEditsSurvive(Week week, List<String> sources) throws IOException {
        assertEditsAreMerged(week, sources);
        assertCompiles(week);
    }

    private void assertCompiles(Week week) throws IOException {
        assertThat(WorkingCopy.in(student.copy(week), week, StarterHarness.root())
                        .build()
                        .compile(student.directory().resolve("classes")))
                .isEmpty();
    }

    /** Edits every file and every solution, and updates the copy twice, with the edited files restored in between. */
    private void assertEditsAreMerged(Week week, List<String> sources) throws IOException {
        Map<String, String> edited = new TreeMap<>();
        for (String name : sources) {
            edited.put(
                    name,
                    OWN_LINE
                            + Files.readString(student.copy(week).resolve(name))
                                    .replaceAll("// exercise " + week + "/.*\n", "$0// my solution\n"));
        }
        for (int round = 0; round < 2; round++) {
            for (Map.Entry<String, String> file : edited.entrySet()) {
                Files.writeString(student.copy(week).resolve(file.getKey()), file.getValue());
            }
            update(week);
            for (Map.Entry<String, String> file : edited.entrySet()) {
                assertMerged(week, file.getKey(), file.getValue());
            }
        }
    }

    /** Returns the name of a file after the update, which may have moved it to another package. */
    private String currentName(Week week, String name) throws IOException {
        Path copy = student.copy(week);
        if (Files.exists(copy.resolve(name)) || Files.exists(copy.resolve(name + ".removed"))) {
            return name;
        }
        String fileName = name.substring(name.lastIndexOf('/'));
        return Exercises.sources(copy, week.module() + "/src").stream()
                .filter(other -> other.endsWith(fileName))
                .findFirst()
                .orElse(name);
    }

    private void assertMerged(Week week, String oldName, String before) throws IOException {
        if (DeeperTrack.of(week).contains(oldName)) {
            assertThat(student.copy(week).resolve(oldName)).doesNotExist();
            assertThat(student.copy(week).resolve(DeeperTrack.DIRECTORY).resolve(oldName))
                    .hasContent(before);
            return;
        }
        String name = currentName(week, oldName);
        Path file = student.copy(week).resolve(name);
        String own = Student.text(Files.exists(file) ? file : Path.of(file + ".removed"));
        assertThat(own).as(name).startsWith(OWN_LINE);
        for (Part solution : Part.in(week, before)) {
            assertThat(own).as(name).contains(String.join("\n", solution.body()));
        }
        Path ours = new Origins(week, StarterHarness.root()).path(name);
        if (Files.exists(ours)) {
            // An old solution may need an import that ours no longer does.
            String ignored = own.contains("// exercise " + week)
                    ? "(?s)// exercise " + week + "/.*?// exercise ends|import [\\w. ]+;\n+"
                    : "";
            assertThat(own.replaceAll(ignored, ""))
                    .as(name)
                    .isEqualTo(OWN_LINE + Files.readString(ours).replaceAll(ignored, ""));
        }
    }

    @Test
    @GateTest
    void week8KeepsItsEditsWhenWeek7HasChangedMeanwhile() throws IOException {
        createReleasedCopy(Week.WEEK7);
        createReleasedCopy(Week.WEEK8);
        Student.edit(student.copy(Week.WEEK8).resolve(".checksums"), "\\w+( .*/Leader.java)", "0$1");
        Student.edit(student.source(Week.WEEK8, "raft/Leader"), "^", OWN_LINE);
        student.prepend(Week.WEEK7, "raft/Leader", "commit", "// my commit");

        update(Week.WEEK8);

        assertThat(student.source(Week.WEEK8, "raft/Leader")).content().contains(OWN_LINE, "// my commit");
    }

    /** Writes a solved copy in the format of version 0.4. Returns the names of its classes' files. */
    private List<String> createReleasedCopy(Week week) throws IOException {
        return createCopy(week, new GZIPInputStream(WeekFile.open("version-0.4/" + week.module() + ".zip.gz")));
    }

    /** Writes a solved copy of a commit, in the format of versions 0.5 and 0.6. */
    private List<String> createCopy(Week week, String commit) throws IOException {
        Path archive = student.directory().resolve("release.zip");
        Student.git(StarterHarness.root(), "archive", "--output=" + archive, commit, week.module() + "/src");
        List<String> sources = createCopy(week, Files.newInputStream(archive));
        Map<String, String> given = new TreeMap<>();
        for (String name : Exercises.sources(student.copy(week), week.module())) {
            given.put(name, Baseline.read(student.copy(week).resolve(name)));
        }
        Files.write(student.copy(week).resolve(Baseline.FILE), new Baseline(given).toBytes());
        return sources;
    }

    private List<String> createCopy(Week week, InputStream archive) throws IOException {
        List<String> sources = new ArrayList<>();
        List<String> checksums = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                if (name.contains("/src/") && !entry.isDirectory()) {
                    Path file = student.copy(week).resolve(name);
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                    checksums.add(HexFormat.of().toHexDigits((int) entry.getCrc()) + " " + name.split("/", 2)[1]);
                    sources.add(name);
                }
            }
        }
        Files.write(student.copy(week).resolve(".checksums"), checksums);
        return sources.stream().filter(name -> name.matches(".*/\\w+\\.java")).toList();
    }

    private void update(Week week) throws IOException {
        CopyUpdate.open(Exercises.of(week, StarterHarness.root()), student.copy(week), note -> {});
    }
}
