package kvstore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/** An implementation of the store. Engines are found with {@link ServiceLoader}. */
public interface StorageEngine {
    /**
     * Returns the engine's name, such as {@code lsm}. It is recorded in the directory, so that other engines refuse to
     * open it.
     */
    String name();

    /** A description of two or three words, such as {@code LSM Tree}. */
    String description();

    /** The week of the learning path. Engines are listed in this order. */
    int week();

    /**
     * Opens the store in a directory. Creates the directory if it is missing, and recovers the store after a crash.
     *
     * @throws StoreLockedException if the store is already open, in this process or another one
     * @throws WrongEngineException if the directory was written by another engine
     * @throws CorruptionException if a file is corrupt, in which case nothing is changed
     */
    KeyValueStore open(Path directory, StoreOptions options) throws IOException;

    /**
     * Opens a closed store or a checkpoint for reading. Never creates, modifies or deletes a file, so it needs no write
     * permission. A store that crashed is recovered in memory. Methods that write, including {@code sync}, {@code
     * flush}, {@code compact} and {@code checkpoint}, throw {@link UnsupportedOperationException}.
     *
     * <p>The store holds no lock. Any number of readers may open the directory, and a writer may open it afterwards.
     * Each reader keeps the data as of its own opening, although keys still expire.
     *
     * @throws java.nio.file.FileSystemException if the directory is missing or is not a store
     * @throws StoreLockedException if the store is open for writing, in this process or another one
     * @throws WrongEngineException if the directory was written by another engine
     * @throws CorruptionException if a file is corrupt
     * @throws UnsupportedOperationException if the engine does not support it; all built-in engines do
     */
    default KeyValueStore openReadOnly(Path directory, StoreOptions options) throws IOException {
        throw new UnsupportedOperationException("this engine cannot open a store read-only: engine=" + name());
    }

    /**
     * Checks every byte of a store: checksums, and the order of the entries. Changes no file but the lock file.
     *
     * @throws StoreLockedException if the store is open
     * @throws WrongEngineException if the directory was written by another engine
     */
    VerifyReport verify(Path directory, StoreOptions options) throws IOException;

    /**
     * Returns the engine with this name.
     *
     * @throws IllegalArgumentException if there is none; the message lists all names
     */
    static StorageEngine named(String name) {
        List<StorageEngine> engines = all();
        return engines.stream()
                .filter(engine -> engine.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no such engine: engine=" + name + "; there are "
                                + engines.stream().map(StorageEngine::name).collect(Collectors.joining(", "))));
    }

    /** All engines on the class path, in the order of the weeks. */
    static List<StorageEngine> all() {
        return ServiceLoader.load(StorageEngine.class, StorageEngine.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparingInt(StorageEngine::week))
                .toList();
    }
}
