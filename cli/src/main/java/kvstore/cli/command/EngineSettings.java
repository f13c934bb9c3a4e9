package kvstore.cli.command;

import java.util.Map;
import java.util.stream.Collectors;
import kvstore.StorageEngine;
import kvstore.StoreOptions;

/** Validates that an engine supports a setting. */
public final class EngineSettings {
    /**
     * The first week whose engines support each setting; earlier and simple engines ignore it (see {@link StoreOptions}). All
     * engines support the settings not listed.
     */
    private static final Map<String, Integer> SINCE_WEEK =
            Map.of("filter", 3, "compression", 3, "compaction", 3, "cache", 3);

    private EngineSettings() {}

    /**
     * Checks that an engine has a setting.
     *
     * @throws IllegalArgumentException if the engine would ignore it
     */
    public static void require(StorageEngine engine, String name) {
        int since = SINCE_WEEK.getOrDefault(name, 1);
        if (engine.week() < since || (Engines.isSimple(engine) && SINCE_WEEK.containsKey(name))) {
            String others = StorageEngine.all().stream()
                    .filter(other -> other.week() >= since)
                    .map(StorageEngine::name)
                    .collect(Collectors.joining(" and "));
            throw new IllegalArgumentException(
                    "the engine " + engine.name() + " has no setting '" + name + "'; engines that have it: " + others);
        }
    }
}
