package kvstore.course.compare.engines;

import java.util.List;
import java.util.stream.Stream;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import org.jspecify.annotations.Nullable;

/**
 * An engine and the options that it is benchmarked with.
 *
 * @param name the label in result tables
 * @param classPath the class path of the process that measures it
 * @param launcher a main class for that process, which gets the name of the real one as its first argument
 */
public record Contender(
        String name,
        StorageEngine engine,
        StoreOptions options,
        String classPath,
        @Nullable Class<?> launcher) {
    /** Creates a contender whose engine is on the class path of this process. */
    public Contender(String name, StorageEngine engine, StoreOptions options) {
        this(name, engine, options, System.getProperty("java.class.path"), null);
    }

    Contender withOptions(StoreOptions other) {
        return new Contender(name, engine, other, classPath, launcher);
    }

    /** Returns whether a child process can create the engine from the name of its class. */
    boolean isFoundByName() {
        return Stream.of(engine.getClass().getConstructors())
                .anyMatch(constructor -> constructor.getParameterCount() == 0);
    }

    List<String> toArguments() {
        return List.of(
                name,
                engine.getClass().getName(),
                options.durability().name(),
                Long.toString(options.memtableBytes()),
                Long.toString(options.blockCacheBytes()),
                options.compaction().name(),
                Integer.toString(options.tables().blockBytes()),
                options.tables().compression().name(),
                Integer.toString(options.tables().filterBitsPerKey()));
    }

    static Contender fromArguments(List<String> arguments) {
        StoreOptions options = StoreOptions.defaults()
                .withDurability(Durability.valueOf(arguments.get(2)))
                .withMemtableBytes(Long.parseLong(arguments.get(3)))
                .withBlockCacheBytes(Long.parseLong(arguments.get(4)))
                .withCompaction(CompactionStrategy.valueOf(arguments.get(5)))
                .withTables(new TableOptions(
                        Integer.parseInt(arguments.get(6)),
                        Compression.valueOf(arguments.get(7)),
                        Integer.parseInt(arguments.get(8))));
        return new Contender(arguments.get(0), engineOfClass(arguments.get(1)), options);
    }

    private static StorageEngine engineOfClass(String name) {
        try {
            return Class.forName(name)
                    .asSubclass(StorageEngine.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create the engine: class=" + name, e);
        }
    }
}
