package kvstore.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.cli.observe.ObservedEngine;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.Suggestion;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.simple.map.SimpleMapEngine;

/**
 * The engines that the command line can select: the registered ones, and the simple engines of the course. The latter
 * are not registered, so that no library and no default uses them.
 *
 * <p>{@link StorageEngine#name} is what a directory records, such as {@code simple-lsm}. Output uses the {@link
 * #label}, such as {@code week2}. Either selects the engine.
 */
public final class Engines {
    /** Begins the label of an engine that contains the student's code. */
    public static final String MINE = "my-";

    private static final List<String> WEEK_MODULES = List.of("week1-wal", "week2-lsm", "week3-compaction");
    private static final List<String> STORE_MODULES = List.of("store/wal", "store/lsm", "store/leveled");

    private Engines() {}

    /** The simple engines, in the order of their weeks. */
    public static List<StorageEngine> simple() {
        return List.of(new SimpleMapEngine(), new SimpleLsmEngine(), new SimpleLeveledEngine());
    }

    /** The simple engines, and then the registered ones. */
    public static List<StorageEngine> all() {
        return Stream.concat(simple().stream(), StorageEngine.all().stream()).toList();
    }

    public static boolean isSimple(StorageEngine engine) {
        return engine.name().startsWith("simple-") || isOwnDesign(engine.name());
    }

    /** Returns whether a name is that of an engine that the student designs, which only {@code --mine} can select. */
    public static boolean isOwnDesign(String name) {
        return name.startsWith("own-");
    }

    /** Returns the tuned engine of the same week. */
    public static StorageEngine tunedOf(StorageEngine simple) {
        return named(simple.name().replaceFirst("simple-|own-", ""));
    }

    /** Returns an engine's name in all output: {@code week2}, {@code my-week2}, {@code own-lsm} or {@code lsm}. */
    public static String label(StorageEngine engine) {
        return (isMine(engine) && !isOwnDesign(engine.name()) ? MINE : "") + label(engine.name());
    }

    /** Returns the label for the name that a directory records. */
    public static String label(String name) {
        return simple().stream()
                .filter(engine -> engine.name().equals(name))
                .map(engine -> "week" + engine.week())
                .findFirst()
                .orElse(name);
    }

    /** Returns whether an engine was compiled from the student's working copy. */
    public static boolean isMine(StorageEngine engine) {
        return isOwnDesign(engine.name())
                || Failures.STUDENT_LOADER.equals(
                        engine.getClass().getClassLoader().getName());
    }

    /** Returns the directory of the module that has an engine's code, or of which the student's code is a copy. */
    public static String module(StorageEngine engine) {
        List<String> modules = isSimple(engine) ? WEEK_MODULES : STORE_MODULES;
        return engine.week() <= modules.size() ? modules.get(engine.week() - 1) : "store/" + engine.name();
    }

    /** Lists the engines by week, each with its module, for {@code --help} and {@code --version}. */
    public static List<String> table() {
        String row = "%-9s %-26s %s";
        List<String> lines =
                new ArrayList<>(List.of(String.format(Locale.ROOT, row, "Engines:", "the course's", "production")));
        for (StorageEngine engine : simple()) {
            lines.add(String.format(
                    Locale.ROOT, row, "  Week " + engine.week(), withModule(engine), withModule(tunedOf(engine))));
        }
        return lines;
    }

    /** Returns the label and the place of the code, such as {@code week2 (week2-lsm)}. */
    public static String withModule(StorageEngine engine) {
        return label(engine) + " (" + (isMine(engine) ? "your copy of " : "") + module(engine) + ")";
    }

    /**
     * Returns an engine whose stores have statistics, traces and events. A tuned engine reports them itself, and is
     * returned as it is.
     *
     * @param events receives a sentence for each change of a simple engine's files
     */
    public static StorageEngine observed(StorageEngine engine, Consumer<String> events) {
        return isSimple(engine) ? new ObservedEngine(engine, events) : engine;
    }

    /** Returns the mode that an engine really uses. A simple one has no background thread, and fsyncs at once. */
    public static Durability durability(StorageEngine engine, Durability requested) {
        return isSimple(engine) && requested == Durability.INTERVAL ? Durability.SYNC : requested;
    }

    public static Optional<StorageEngine> find(String name) {
        return all().stream()
                .filter(engine -> engine.name().equals(name) || label(engine).equals(name))
                .findFirst();
    }

    /** Returns the named engine, or throws an {@link IllegalArgumentException} that lists the engines. */
    public static StorageEngine named(String name) {
        return find(name).orElseThrow(() -> unknown(name));
    }

    private static IllegalArgumentException unknown(String name) {
        if (name.matches("week([4-9]|1[0-2])")) {
            String instead = name.equals("week11")
                    ? "docs/week11/README.md shows how to run week11"
                    : "'kv learn run " + name + "' starts the processes of " + name;
            return new IllegalArgumentException(
                    name + " builds no engine; -e takes week1, week2 or week3, and " + instead);
        }
        List<String> labels = all().stream().map(Engines::label).toList();
        String advice = name.equals("mine") || name.startsWith(MINE) || isOwnDesign(name)
                ? "; --mine runs your own code"
                : Suggestion.phrase(name, labels);
        return new IllegalArgumentException(
                "there is no engine '" + name + "', only " + String.join(", ", labels) + advice);
    }

    /**
     * Rejects a simple engine, and names the engine to use.
     *
     * @param feature what only the tuned engines support
     */
    public static void requireTuned(StorageEngine engine, String feature) {
        if (isSimple(engine)) {
            throw new IllegalArgumentException("the engine " + label(engine) + " does not support " + feature
                    + "; use --engine " + tunedOf(engine).name());
        }
    }
}
