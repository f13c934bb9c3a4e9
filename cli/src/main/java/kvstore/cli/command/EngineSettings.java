package kvstore.cli.command;

import java.util.Set;
import java.util.stream.Collectors;
import kvstore.StorageEngine;
import kvstore.StoreOptions;

/** Validates that an engine supports a setting. */
public final class EngineSettings {
    /** The settings that earlier and simple engines ignore (see {@link StoreOptions}). */
    private static final Set<String> LEVELED_SETTINGS = Set.of("filter", "compression", "compaction", "cache");

    private static final int LEVELED_WEEK = 3;

    private EngineSettings() {}

    /**
     * Checks that an engine has a setting.
     *
     * @throws IllegalArgumentException if the engine would ignore it
     */
    public static void require(StorageEngine engine, String name) {
        if (LEVELED_SETTINGS.contains(name)) {
            requireLeveled(engine, name);
        }
    }

    /** Like {@link #require}, for a setting that is known to need the tuned engine of week 3 or a later one. */
    static void requireLeveled(StorageEngine engine, String name) {
        if (engine.week() < LEVELED_WEEK || Engines.isSimple(engine)) {
            String others = StorageEngine.all().stream()
                    .filter(other -> other.week() >= LEVELED_WEEK)
                    .map(StorageEngine::name)
                    .collect(Collectors.joining(" and "));
            throw new IllegalArgumentException("the engine " + Engines.label(engine) + " has no setting '" + name
                    + "'; engines that have it: " + others);
        }
    }
}
