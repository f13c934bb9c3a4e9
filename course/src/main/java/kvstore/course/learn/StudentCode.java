package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** The decisions that are not printed yet. */
    private final List<WhoseCode> chosen = new ArrayList<>();

    /** The weeks whose compiled code is the student's. */
    private final Set<Week> compiled = EnumSet.noneOf(Week.class);

    private boolean defersNotes;

    public StudentCode(Environment environment) throws IOException {
        this.environment = environment;
        this.root = SourceTree.find().root().toRealPath();
    }

    /** Provides the engine of the shell and of one-shot commands. An unfinished engine runs until it reaches a stub. */
    public static final class Provider implements StudentEngine.Provider {
        @Override
        public StudentEngine load(@Nullable String name, Environment environment) throws IOException {
            StudentCode code = new StudentCode(environment);
            Choice choice = code.choose(name);
            Path data = code.directory(weekOf(choice.ours)).resolve("data").resolve(choice.name());
            return new StudentEngine(code.compile(choice).engine(), data);
        }
    }

    /**
     * An engine with the student's code.
     *
     * @param classPath the class path with which another process gets the same engine
     */
    public record Compiled(StorageEngine engine, String classPath) {}

    /** One of the student's engines: their version of {@link #ours}, or else their own design for the same week. */
    public static final class Choice {
        private final StorageEngine ours;
        private final Optional<OwnDesign> design;

        private Choice(StorageEngine ours, Optional<OwnDesign> design) {
            this.ours = ours;
            this.design = design;
        }

        /** Our engine to compare it with. */
        public StorageEngine ours() {
            return ours;
        }

        private String name() {
            return design.map(own -> own.task().name()).orElse(ours.name());
        }
    }

    /**
     * Returns the engine that {@code --mine} runs.
     *
     * @param name the value of {@code --engine}. A week, by default the latest, selects its own design if there is one;
     *     {@code my-week2} always selects the guided engine
     */
    public Choice choose(@Nullable String name) throws IOException {
        if (name == null) {
            return ownDesignFor(latest()).orElse(versionOf(latest()));
        }
        for (StorageEngine ours : Engines.simple()) {
            if (name.equals(Engines.label(ours))) {
                return ownDesignFor(ours).orElse(versionOf(ours));
            }
            if (name.equals(ours.name().replace("simple-", "own-"))
                    && Exercises.of(weekOf(ours), root).ownTask().isPresent()) {
                return ownDesignFor(ours)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "your " + name + " is not written yet; begin with 'kv learn start " + weekOf(ours) + " "
                                        + name + "'"));
            }
        }
        return versionOf(Engines.named(name.replaceFirst("^" + Engines.MINE, "")));
    }

    /** Chooses the student's solutions of an engine's guided exercises. */
    public static Choice versionOf(StorageEngine ours) {
        if (!Engines.isSimple(ours)) {
            throw new IllegalArgumentException("the engine " + ours.name()
                    + " has no exercises, so --mine cannot run it; select week1, week2 or week3");
        }
        return new Choice(ours, Optional.empty());
    }

    /** Chooses the design that the student has written from an empty file in place of a simple engine, if there is one. */
    public Optional<Choice> ownDesignFor(StorageEngine ours) throws IOException {
        Optional<OwnDesign> design = OwnDesign.writtenIn(weekOf(ours), directory(weekOf(ours)), root);
        return design.filter(own -> Engines.isSimple(ours)).map(own -> new Choice(ours, design));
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
        return Engines.isSimple(ours) && hasCopy(ours) && unwritten(ours).isEmpty();
    }

    /** Rejects an unfinished engine, whose stubs would distort a benchmark or a crash test. */
    public void requireFinished(Choice choice) throws IOException {
        StorageEngine ours = choice.ours;
        List<String> unwritten = choice.design.isPresent() ? List.of() : unwritten(ours);
        if (!unwritten.isEmpty()) {
            throw new IllegalArgumentException("your " + Engines.label(ours) + " is not finished; write "
                    + String.join(", ", unwritten) + " first (see 'kv learn check " + weekOf(ours) + "')");
        }
    }

    /** Compiles and loads one of the student's engines. From then on, a {@link Watchdog} guards this process. */
    public Compiled compile(Choice choice) throws IOException {
        StorageEngine ours = choice.ours;
        Track track = choice.design.isPresent() ? Track.OWN : Track.MAIN;
        Exercises exercises = Exercises.of(weekOf(ours), root);
        WorkingCopy copy = CopyUpdate.open(exercises, directory(exercises.week()), track, this::note);
        EngineBuild build = build(exercises, copy, track);
        WhoseCode week = WhoseCode.named(exercises, copy);
        String other = defersNotes ? "" : "For your guided engine, add -e " + Engines.MINE + Engines.label(ours) + ".";
        chosen.add(choice.design.isPresent() ? week.withNote(other) : week.withoutDesign());
        Path classes = compile(build, Engines.label(choice.name()));
        Watchdog.guardCommand();
        List<Path> libraries = build.libraries();
        List<String> classPath = new ArrayList<>(List.of(classes.toString(), System.getProperty("java.class.path")));
        libraries.forEach(library -> classPath.add(library.toString()));
        return new Compiled(
                new StudentClassLoader(classes, libraries)
                        .engine(choice.design
                                .map(OwnDesign::provider)
                                .orElse(ours.getClass().getName())),
                String.join(File.pathSeparator, classPath));
    }

    /** Several compilations. */
    @FunctionalInterface
    public interface Compilations<T> {
        T run() throws IOException;
    }

    /** Prints whose code runs only once, for all that is compiled. */
    public <T> T together(Compilations<T> compilations) throws IOException {
        defersNotes = true;
        try {
            return compilations.run();
        } finally {
            defersNotes = false;
            printChosen();
        }
    }

    /** Notes that our code runs in place of a week that has no copy. */
    public void skip(Week week) {
        chosen.add(WhoseCode.ours(week));
    }

    private void printChosen() {
        WhoseCode.lines(chosen).forEach(this::note);
        chosen.clear();
    }

    private EngineBuild build(Exercises exercises, WorkingCopy copy, Track track) throws IOException {
        List<WhoseCode> earlier = WhoseCode.beneath(exercises, copy, track, this::note);
        chosen.addAll(earlier);
        return new EngineBuild(exercises, copy, track, earlier).withCurrentWeek();
    }

    private Path compile(EngineBuild build, String name) throws IOException {
        if (!defersNotes) {
            printChosen();
        }
        EngineBuild.Result result = build.compile();
        if (!result.errors().isEmpty()) {
            Compilation.report("Compiler errors:", result.errors()).forEach(this::note);
            throw new IllegalArgumentException("your " + name + " does not compile; fix the errors above");
        }
        compiled.addAll(build.ownWeeks());
        return result.classes().get(0);
    }

    /** Returns whether a compilation so far has used the student's code of a week. */
    public boolean hasCompiled(Week week) {
        return compiled.contains(week);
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
        EngineBuild build = build(exercises, copy, Track.MAIN);
        WhoseCode code = WhoseCode.named(exercises, copy);
        if (code.replacesStubs()) {
            build.omitUnwritten();
        }
        build.provide(code.design());
        List<String> unwritten = copy.state(exercises).unwritten(Track.MAIN);
        String stubs = "Not written yet" + (code.replacesStubs() ? ", so our code is used: " : ": ")
                + String.join(", ", unwritten) + ".";
        chosen.add(unwritten.isEmpty() || code.design().isPresent() ? code : code.withNote(stubs));
        List<String> classPath =
                new ArrayList<>(List.of(compile(build, week.toString()).toString()));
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
                .state(exercises)
                .unwritten(Track.MAIN);
    }

    private boolean hasCopy(StorageEngine ours) throws IOException {
        return hasCopy(weekOf(ours));
    }

    /** Returns whether the student has started a week. */
    public boolean hasCopy(Week week) throws IOException {
        return WorkingCopy.exists(directory(week), week);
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
}
