package kvstore.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import kvstore.StorageEngine;
import kvstore.cli.terminal.Environment;
import org.jspecify.annotations.Nullable;

/**
 * The engine that {@code --mine} selects, compiled from the student's working copy.
 *
 * @param directory the store's default directory, inside the working copy
 */
public record StudentEngine(StorageEngine engine, Path directory) {
    /** Service provider interface, implemented by the course. */
    public interface Provider {
        /**
         * Compiles and loads the student's version of an engine, and reports on standard error whose code it contains.
         *
         * @param name {@code null} for the simple engine of the latest week that has a working copy
         */
        StudentEngine load(@Nullable String name, Environment environment) throws IOException;
    }

    static StudentEngine load(@Nullable String name, Environment environment) {
        try {
            return ServiceLoader.load(Provider.class)
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException("--mine needs the course; run ./kv in the repository"))
                    .load(name, environment);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
