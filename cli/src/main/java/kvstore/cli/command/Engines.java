package kvstore.cli.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.cli.terminal.Suggestion;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.simple.map.SimpleMapEngine;

/**
 * The engines that the command line can select: the registered ones, and the simple engines of the course. The latter
 * are not registered, so that no library and no default uses them.
 */
public final class Engines {
    private Engines() {}

    /** The simple engines, in the order of their weeks. */
    public static List<StorageEngine> simple() {
        return List.of(new SimpleMapEngine(), new SimpleLsmEngine(), new SimpleLeveledEngine());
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

    static List<StorageEngine> all() {
        return Stream.concat(StorageEngine.all().stream(), simple().stream()).toList();
    }

    public static Optional<StorageEngine> find(String name) {
        return all().stream().filter(engine -> engine.name().equals(name)).findFirst();
    }

    /** Returns the named engine, or throws an {@link IllegalArgumentException} that lists the engines by week. */
    public static StorageEngine named(String name) {
        return find(name).orElseThrow(() -> unknown(name));
    }

    private static IllegalArgumentException unknown(String name) {
        Map<Integer, String> byWeek = new TreeMap<>();
        all().forEach(engine -> byWeek.merge(engine.week(), engine.name(), (first, next) -> first + " and " + next));
        String known = byWeek.entrySet().stream()
                .map(week -> week.getValue() + " (week " + week.getKey() + ")")
                .collect(Collectors.joining(", "));
        String advice = name.equals("mine") || name.startsWith("my-") || isOwnDesign(name)
                ? "; --mine runs your own code"
                : Suggestion.phrase(
                        name, all().stream().map(StorageEngine::name).toList());
        return new IllegalArgumentException("there is no engine '" + name + "', only " + known + advice);
    }

    /**
     * Rejects a simple engine, and names the engine to use.
     *
     * @param feature what only the tuned engines support
     */
    public static void requireTuned(StorageEngine engine, String feature) {
        if (isSimple(engine)) {
            throw new IllegalArgumentException("the engine " + engine.name() + " does not support " + feature
                    + "; use --engine " + tunedOf(engine).name());
        }
    }
}
