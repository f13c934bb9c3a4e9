package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import kvstore.cli.Run;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens data that commit a9eb078a wrote: a store of each engine, a cluster node with a changed setting, and that node's
 * backup. Each has the key {@code plain}, and {@code session} with a TTL of 18,000 days. The stores also have an
 * expired key. Never regenerate the archive.
 */
class ReleasedDataTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        unpack("released-a9eb078a.zip", directory);
    }

    static void unpack(String resource, Path directory) throws IOException {
        try (ZipInputStream archive =
                new ZipInputStream(Objects.requireNonNull(ReleasedDataTest.class.getResourceAsStream(resource)))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(directory.resolve(entry.getName()));
                } else {
                    Files.copy(archive, directory.resolve(entry.getName()));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void aStoreKeepsItsKeysAndTtls(String engine) {
        Run run = new Run(directory.resolve(engine)).variable("KV_ENGINE", engine);

        assertThat(output(run, "scan").lines()).containsExactly("plain\t1", "session\t2");
        assertThat(output(run, "get", "session", "--show", "ttl")).containsPattern("^[0-9]");
    }

    @Test
    void aNodesDataAndRaftLogAreReadable() {
        assertThat(checkNode("node")).contains("2 entries");
    }

    @Test
    void aBackupRestores() {
        Run run = new Run(directory.resolve("unused"));

        output(run, "restore", path("backups"), "--data", path("restored"));

        assertThat(checkNode("restored")).contains("2 entries");
    }

    private String checkNode(String name) {
        return output(new Run(directory.resolve("unused")), "node", "--check", "--data", path(name));
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static String output(Run run, String... arguments) {
        assertThat(run.kv(arguments)).as(run::errors).isZero();
        return run.output();
    }
}
