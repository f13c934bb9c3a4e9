package kvstore.cli.command;

import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.base.MemoryPlan;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Suggestion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The global options that tune a store's memory and tables. An option that is declared here belongs to {@link
 * FlagGroup#TUNING}, so every command that uses or rejects that group handles it.
 */
public final class TuningFlags {
    @Option(
            names = "--memtable-size",
            scope = ScopeType.INHERIT,
            paramLabel = "SIZE",
            description = "Size at which a memtable is flushed to a table. Default 64MB, or KV_MEMTABLE_SIZE.")
    @Nullable
    public String memtableSize;

    @Option(
            names = "--cache-size",
            scope = ScopeType.INHERIT,
            paramLabel = "SIZE",
            description = "leveled, week3: size of the block cache. Default 256MB, or KV_CACHE_SIZE.")
    @Nullable
    String cacheSize;

    @Option(
            names = "--compression",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            completionCandidates = CompressionNames.class,
            description = "leveled: compression of new tables: none, lz4 or zstd. Default lz4, or KV_COMPRESSION."
                    + " week3: none or deflate.")
    @Nullable
    public String compression;

    @Option(
            names = "--compaction",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            completionCandidates = CompactionNames.class,
            description = "leveled: compaction strategy: leveled or tiered. Default leveled, or KV_COMPACTION."
                    + " week3: also none.")
    @Nullable
    public String compaction;

    private final Environment environment;
    private long maxDefaultMemtableBytes = Integer.MAX_VALUE;
    private long maxDefaultCacheBytes = Long.MAX_VALUE;

    TuningFlags(Environment environment) {
        this.environment = environment;
    }

    /** Returns whether this class declares an option, such as {@code --cache-size}. */
    public static boolean declares(String flag) {
        for (Field field : TuningFlags.class.getDeclaredFields()) {
            Option option = field.getAnnotation(Option.class);
            if (option != null && List.of(option.names()).contains(flag)) {
                return true;
            }
        }
        return false;
    }

    /** Limits the default sizes to their shares of a server's heap, which also has to hold the requests. */
    public void useServerDefaults() {
        maxDefaultMemtableBytes = MemoryPlan.OF_PROCESS.serverMemtableBytes();
        maxDefaultCacheBytes = MemoryPlan.OF_PROCESS.serverCacheBytes();
    }

    /**
     * Returns the given options with the values of the flags or their environment variables.
     *
     * @param isSimple whether the flags may name the algorithms of the weeks' engines
     */
    StoreOptions applyTo(StoreOptions defaults, boolean isSimple) {
        StoreOptions options = defaults.withMemtableBytes(memtableBytes())
                .withBlockCacheBytes(
                        cacheBytesOr(String.valueOf(Math.min(defaults.blockCacheBytes(), maxDefaultCacheBytes))));
        options = EngineSettings.withCompression(
                options,
                isSimple && isOutside(new CompressionNames(), compression),
                environment.setting(compression, "KV_COMPRESSION", "lz4"));
        return EngineSettings.withCompaction(
                options,
                isSimple && isOutside(new CompactionNames(), compaction),
                environment.setting(compaction, "KV_COMPACTION", "leveled"));
    }

    /** A production value is always parsed as one; {@link #requireSettingsOf} refuses it if the engine lacks it. */
    private static boolean isOutside(Iterable<String> productionNames, @Nullable String given) {
        return given != null
                && StreamSupport.stream(productionNames.spliterator(), false).noneMatch(given::equalsIgnoreCase);
    }

    /**
     * Validates the engine-specific flags. Environment variables are not checked, because they may be meant for other
     * engines.
     *
     * @throws IllegalArgumentException for an option or a value that the engine would ignore
     */
    void requireSettingsOf(StorageEngine opened) {
        requireSetting(opened, "cache", cacheSize);
        requireSetting(opened, "compression", compression);
        requireSetting(opened, "compaction", compaction);
    }

    private static void requireSetting(StorageEngine engine, String name, @Nullable String given) {
        if (given != null) {
            var _ = EngineSettings.with(StoreOptions.defaults(), engine, name, given);
        }
    }

    public static Compression compressionNamed(String name) {
        return named("compression", Compression.values(), name);
    }

    public static CompactionStrategy compactionNamed(String name) {
        return named("compaction", CompactionStrategy.values(), name);
    }

    private static <E extends Enum<E>> E named(String what, E[] values, String name) {
        List<String> names = Stream.of(values).map(TuningFlags::lowerCase).toList();
        int index = names.indexOf(name.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new IllegalArgumentException("there is no " + what + " '" + name + "', only "
                    + String.join(", ", names) + Suggestion.phrase(name, names));
        }
        return values[index];
    }

    public long memtableBytes() {
        return memtableBytesOr(
                String.valueOf(Math.min(StoreOptions.defaults().memtableBytes(), maxDefaultMemtableBytes)));
    }

    /** Returns the memtable size from the flag, the environment, or the given default. */
    public long memtableBytesOr(String fallback) {
        return memtableBytes(environment.setting(memtableSize, "KV_MEMTABLE_SIZE", fallback));
    }

    /** Returns the block cache size from the flag, the environment, or the given default. */
    public long cacheBytesOr(String fallback) {
        return ByteSize.parse(environment.setting(cacheSize, "KV_CACHE_SIZE", fallback));
    }

    /** Parses and validates a memtable size. */
    public static long memtableBytes(String text) {
        long bytes = ByteSize.parse(text);
        if (bytes < StoreOptions.MIN_MEMTABLE_BYTES || bytes > StoreOptions.MAX_MEMTABLE_BYTES) {
            throw new IllegalArgumentException("a memtable has " + ByteSize.exact(StoreOptions.MIN_MEMTABLE_BYTES)
                    + " to " + ByteSize.exact(StoreOptions.MAX_MEMTABLE_BYTES) + ", not " + ByteSize.exact(bytes));
        }
        return bytes;
    }

    static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** For help and completion. */
    static final class CompressionNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(Compression.values()).map(TuningFlags::lowerCase).iterator();
        }
    }

    /** For help and completion. */
    static final class CompactionNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(CompactionStrategy.values())
                    .map(TuningFlags::lowerCase)
                    .iterator();
        }
    }
}
