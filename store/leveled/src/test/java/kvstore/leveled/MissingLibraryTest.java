package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.Compression;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.compress.CompressionUnavailableException;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a process that cannot load the Zstandard library. Loading is attempted once per JVM, so a child process is
 * needed.
 */
@LongTest
class MissingLibraryTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);

    @TempDir
    Path directory;

    @Test
    void aStoreThatNeedsTheLibraryIsRefusedWhenItIsOpened() throws Exception {
        try (KeyValueStore store = open(directory.resolve("old"), Compression.ZSTD)) {
            store.put(KEY, new byte[1000]);
            store.flush();
        }

        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=/nowhere",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT) // Java warns about the missing tmpdir
                .start();
        List<String> lines =
                new String(child.getInputStream().readAllBytes(), UTF_8).lines().toList();

        assertThat(lines)
                .as("exit status %d", child.waitFor())
                .containsExactly(
                        "new, ZSTD: refused, names /nowhere: true, directory made: false",
                        "old, LZ4: refused, names /nowhere: true, directory made: true",
                        "new, LZ4: opened",
                        "new, NONE: opened");
    }

    private static KeyValueStore open(Path directory, Compression compression) throws IOException {
        TableOptions tables = TableOptions.DEFAULTS.withCompression(compression);
        return StorageEngine.named("leveled")
                .open(directory, StoreOptions.defaults().withTables(tables));
    }

    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws IOException {
            Path directory = Path.of(arguments[0]);
            tryToOpen(directory, "new", Compression.ZSTD);
            tryToOpen(directory, "old", Compression.LZ4);
            tryToOpen(directory, "new", Compression.LZ4);
            tryToOpen(directory, "new", Compression.NONE);
        }

        private static void tryToOpen(Path parent, String name, Compression compression) throws IOException {
            PrintStream out = new PrintStream(System.out, true, UTF_8);
            Path directory = parent.resolve(name);
            try (KeyValueStore store = open(directory, compression)) {
                store.put(KEY, new byte[1000]);
                store.flush();
                out.println(name + ", " + compression + ": opened");
            } catch (CompressionUnavailableException e) {
                out.println(name + ", " + compression + ": refused, names /nowhere: "
                        + String.valueOf(e.getMessage()).contains("/nowhere") + ", directory made: "
                        + Files.exists(directory));
            }
        }
    }
}
