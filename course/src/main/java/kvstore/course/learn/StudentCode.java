package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.StorageEngine;
import kvstore.cli.command.Engines;
import kvstore.cli.command.StudentEngine;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.lab.bugs.SourceTree;
import org.jspecify.annotations.Nullable;

/** The student's engines of weeks 1 to 3 and programs of weeks 4 to 10, for {@code --mine}. Notes go to standard error. */
public final class StudentCode {
    /** Names a working copy that was created with {@code --into}. */
    private static final String COPY_VARIABLE = "KV_WORKING_COPY";

    private final Environment environment;
    private final Path root;

    public StudentCode(Environment environment) throws IOException {
        this.environment = environment;
        this.root = SourceTree.find().root().toRealPath();
    }

    /** Provides the engine of the shell and of one-shot commands. An unfinished engine runs until it reaches a stub. */
    public static final class Provider implements StudentEngine.Provider {
        @Override
        public StudentEngine load(@Nullable String name, Environment environment) throws IOException {
            StudentCode code = new StudentCode(environment);
            StorageEngine ours = name == null ? code.latest() : Engines.named(name);
            Path data = code.directory(weekOf(ours)).resolve("data").resolve(ours.name());
            return new StudentEngine(code.compile(ours).engine(), data);
        }
    }

    /**
     * An engine with the student's code.
     *
     * @param classPath the class path with which another process gets the same engine
     */
    public record Compiled(StorageEngine engine, String classPath) {}

    /** Returns the name of the student's version of an engine in a table. */
    public static String label(String engine) {
        return "my-" + engine;
    }

    /** Returns our simple engine of the latest week that has a working copy, or else that of week 1. */
    public StorageEngine latest() throws IOException {
        StorageEngine latest = Engines.simple().get(0);
        for (StorageEngine engine : Engines.simple()) {
            latest = hasCopy(engine) ? engine : latest;
        }
        return latest;
    }

    /** Returns whether the student has written every exercise of an engine. */
    public boolean isFinished(StorageEngine ours) throws IOException {
        return hasCopy(ours) && unwritten(ours).isEmpty();
    }

    /** Rejects an unfinished engine, whose stubs would distort a benchmark or a crash test. */
    public void requireFinished(StorageEngine ours) throws IOException {
        List<String> unwritten = unwritten(ours);
        if (!unwritten.isEmpty()) {
            throw new IllegalArgumentException("your " + ours.name() + " is not finished; write "
                    + String.join(", ", unwritten) + " first (see 'kv learn check " + weekOf(ours) + "')");
        }
    }

    /** Compiles and loads the student's version of an engine. */
    public Compiled compile(StorageEngine ours) throws IOException {
        Exercises exercises = Exercises.of(weekOf(ours), root);
        WorkingCopy copy = CopyUpdate.open(exercises, directory(exercises.week()), trackOf(ours), this::note);
        EngineBuild build = new EngineBuild(exercises, copy, trackOf(ours)).withCurrentWeek();
        Path classes = compile(build, ours.name());
        List<Path> libraries = build.libraries();
        List<String> classPath = new ArrayList<>(List.of(classes.toString(), System.getProperty("java.class.path")));
        libraries.forEach(library -> classPath.add(library.toString()));
        return new Compiled(
                new StudentClassLoader(classes, libraries).engineLike(ours),
                String.join(File.pathSeparator, classPath));
    }

    private Path compile(EngineBuild build, String name) throws IOException {
        build.notes().forEach(this::note);
        EngineBuild.Result result = build.compile();
        if (!result.errors().isEmpty()) {
            Compilation.report("Compiler errors:", result.errors()).forEach(this::note);
            throw new IllegalArgumentException("your " + name + " does not compile; fix the errors above");
        }
        return result.classes().get(0);
    }

    /** Returns the copy for {@code kv raft} and {@code kv gym}: of week 7 or 8, whichever was modified last. */
    public Path raftCopy() throws IOException {
        String named = environment.variable(COPY_VARIABLE);
        return named == null ? StudentNodes.latestCopy(root) : Path.of(named);
    }

    /** Like {@link #classPath}, for a copy of either week 7 or week 8. */
    public String raftClassPath(Path copy) throws IOException {
        return classPath(StudentNodes.weekOf(copy), copy);
    }

    /** Compiles a copy of weeks 4 to 10 with its earlier weeks, and returns the class path of its processes. */
    public String classPath(Week week, Path directory) throws IOException {
        Exercises exercises = Exercises.of(week, root);
        WorkingCopy copy = CopyUpdate.open(exercises, directory, this::note);
        EngineBuild build = new EngineBuild(exercises, copy, week.storeTrack()).withCurrentWeek();
        boolean usesOurs =
                week == Week.WEEK10 || week == Week.WEEK12; // every command passes through all of its exercises
        if (usesOurs) {
            build.omitUnwritten();
        }
        List<String> classPath =
                new ArrayList<>(List.of(compile(build, week.toString()).toString()));
        List<String> unwritten = copy.unwritten(exercises, week.storeTrack());
        if (!unwritten.isEmpty()) {
            note("Not written yet" + (usesOurs ? ", so our code is used: " : ": ") + String.join(", ", unwritten));
        }

        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toAbsolutePath().toString());
        }
        // The student's classes need the original libraries, which the program's jar has under other names. The
        // generated gRPC classes must match their user: the student's service, or the program's in a Raft node.
        int position = week.compareTo(Week.WEEK7) < 0 ? 1 : classPath.size();
        classPath.addAll(
                position, build.libraries().stream().map(Path::toString).toList());
        return String.join(File.pathSeparator, classPath);
    }

    private List<String> unwritten(StorageEngine ours) throws IOException {
        Exercises exercises = Exercises.of(weekOf(ours), root);
        return CopyUpdate.open(exercises, directory(exercises.week()), this::note)
                .unwritten(exercises, trackOf(ours));
    }

    private boolean hasCopy(StorageEngine ours) throws IOException {
        return WorkingCopy.exists(directory(weekOf(ours)), weekOf(ours));
    }

    /** Returns where the copy of a week is expected. */
    public Path directory(Week week) throws IOException {
        String named = environment.variable(COPY_VARIABLE);
        return named == null ? DefaultLocation.of(week, Path.of(""), root) : Path.of(named);
    }

    private void note(String line) {
        environment.err().println(Escaping.visible(line));
    }

    private static Week weekOf(StorageEngine engine) {
        return Week.named("week" + engine.week());
    }

    private static Track trackOf(StorageEngine engine) {
        return Engines.isSimple(engine) ? Track.MAIN : Track.TUNED;
    }
}
