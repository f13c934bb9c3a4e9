package kvstore.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.programs.MavenApplication;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that relocates the package {@code kvstore} with Maven Shade, which also rewrites string constants. */
@LongTest
class RelocatedIT {
    private static final Path JAR = Path.of(System.getProperty("embedded.jar", ""));
    private static final byte[] KEY = {1};

    /** Copies a key to a new store, and prints the registry of locks, which all copies of the library must share. */
    private static final String PROGRAM = """
            package app;

            import java.nio.file.Path;
            import java.time.Duration;
            import kvstore.*;

            public class Main {
                public static void main(String[] args) throws Exception {
                    StorageEngine engine = StorageEngine.named(args[0]);
                    try (var from = engine.open(Path.of(args[1], "original"), StoreOptions.defaults());
                            var to = engine.open(Path.of(args[1], "copy"), StoreOptions.defaults())) {
                        to.put(new byte[] {1}, from.get(new byte[] {1}), Duration.ofDays(1));
                        to.flush();
                        System.out.println(StorageEngine.class.getName());
                        System.getProperties().keySet().forEach(System.out::println);
                    }
                }
            }
            """;

    @Test
    void relocatedLibraryExchangesStoresWithTheOriginal(@TempDir Path directory) throws IOException {
        MavenApplication application = MavenApplication.build(directory.resolve("build"), JAR, PROGRAM, "-Prelocated");
        for (StorageEngine engine : StorageEngine.all()) {
            Path stores = directory.resolve(engine.name());
            try (KeyValueStore store = engine.open(stores.resolve("original"), StoreOptions.defaults())) {
                store.put(KEY, "Oslo".getBytes(UTF_8), Duration.ofDays(1));
                store.flush();
            }

            String printed = application.run(List.of(), engine.name(), stores.toString());

            assertThat(printed).contains("app.shaded.store.StorageEngine", "\nkvstore.lock:");
            try (KeyValueStore store = engine.open(stores.resolve("copy"), StoreOptions.defaults())) {
                assertThat(store.get(KEY)).asString(UTF_8).isEqualTo("Oslo");
            }
        }
    }
}
