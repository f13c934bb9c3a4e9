package kvstore.cli.command;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.Compression;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Suggestion;

/** The named settings of the engines, as in {@code week3:filter=0}. Maps their text to {@link StoreOptions}, and back. */
public final class EngineSettings {
    private static final List<String> NAMES =
            List.of("durability", "memtable", "background", "filter", "compression", "compaction", "cache");

    private static final String NONE = "none";

    /** Week 3's only algorithm. That engine uses it for every {@link Compression} but {@code NONE}. */
    private static final String DEFLATE = "deflate";

    private EngineSettings() {}

    /** Returns the names of the settings that an engine has. */
    public static List<String> of(StorageEngine engine) {
        boolean isOwn = Engines.isOwnDesign(engine.name());
        return NAMES.stream()
                .filter(name -> switch (name) {
                    case "durability" -> true;
                    case "memtable" -> engine.week() >= 2 || !Engines.isSimple(engine); // it limits the log of map
                    case "background" -> engine.week() >= 2 && Engines.isSimple(engine) && !isOwn;
                    default -> engine.week() >= 3 && !isOwn;
                })
                .toList();
    }

    /**
     * Checks that an engine has a setting.
     *
     * @throws IllegalArgumentException if the engine would ignore it
     */
    public static void require(StorageEngine engine, String name) {
        if (!NAMES.contains(name)) {
            throw new IllegalArgumentException("there is no setting '" + name + "'; the engine " + Engines.label(engine)
                    + " has " + String.join(", ", of(engine)) + Suggestion.phrase(name, NAMES));
        }
        if (!of(engine).contains(name)) {
            String others = Stream.concat(StorageEngine.all().stream(), Engines.simple().stream())
                    .filter(other -> of(other).contains(name))
                    .map(Engines::label)
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException("the engine " + Engines.label(engine) + " has no setting '" + name
                    + "'; engines that have it: " + others);
        }
    }

    /** Applies a setting of the form {@code name=value}. */
    public static StoreOptions with(StoreOptions options, StorageEngine engine, String setting) {
        String[] parts = setting.split("=", 2);
        require(engine, parts[0]);
        if (parts.length < 2) {
            throw new IllegalArgumentException("the setting " + setting + " needs a value, as in " + setting + "="
                    + valueOf(options, engine, setting));
        }
        return with(options, engine, parts[0], parts[1]);
    }

    /**
     * Returns the options with one setting changed.
     *
     * @throws IllegalArgumentException if the engine lacks the setting or the value
     */
    public static StoreOptions with(StoreOptions options, StorageEngine engine, String name, String value) {
        require(engine, name);
        return switch (name) {
            case "durability" -> options.withDurability(StoreFlags.durabilityNamed(value));
            case "memtable" -> options.withMemtableBytes(TuningFlags.memtableBytes(value));
            case "background" ->
                options.withBackgroundWork(oneOf(name, value, "on", "off").equals("on"));
            case "filter" -> options.withTables(options.tables().withFilterBitsPerKey(bits(value)));
            case "compression" -> withCompression(options, Engines.isSimple(engine), value);
            case "compaction" -> withCompaction(options, Engines.isSimple(engine), value);
            default -> options.withBlockCacheBytes(ByteSize.parse(value));
        };
    }

    static StoreOptions withCompression(StoreOptions options, boolean isSimple, String value) {
        boolean isDeflate =
                isSimple && oneOf("compression", value, NONE, DEFLATE).equals(DEFLATE);
        Compression compression = isDeflate ? Compression.LZ4 : TuningFlags.compressionNamed(value);
        return options.withTables(options.tables().withCompression(compression));
    }

    static StoreOptions withCompaction(StoreOptions options, boolean isSimple, String value) {
        return isSimple && oneOf("compaction", value, NONE, "leveled", "tiered").equals(NONE)
                ? options.withCompacting(false)
                : options.withCompacting(true).withCompaction(TuningFlags.compactionNamed(value));
    }

    /** Returns the value of a setting, in a form that {@link #with} accepts. */
    public static String valueOf(StoreOptions options, StorageEngine engine, String name) {
        require(engine, name);
        Compression compression = options.tables().compression();
        return switch (name) {
            case "durability" -> TuningFlags.lowerCase(options.durability());
            case "memtable" -> ByteSize.exact(options.memtableBytes());
            case "background" -> options.hasBackgroundWork() ? "on" : "off";
            case "filter" -> String.valueOf(options.tables().filterBitsPerKey());
            case "compression" ->
                Engines.isSimple(engine) && compression != Compression.NONE
                        ? DEFLATE
                        : TuningFlags.lowerCase(compression);
            case "compaction" -> options.isCompacting() ? TuningFlags.lowerCase(options.compaction()) : NONE;
            default -> ByteSize.exact(options.blockCacheBytes());
        };
    }

    private static String oneOf(String name, String value, String... allowed) {
        return Stream.of(allowed)
                .filter(value.toLowerCase(Locale.ROOT)::equals)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the weeks' engines have no " + name + " '" + value
                        + "', only " + String.join(", ", allowed) + Suggestion.phrase(value, List.of(allowed))));
    }

    private static int bits(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("filter= takes a number of bits for each key, not '" + text + "'", e);
        }
    }
}
