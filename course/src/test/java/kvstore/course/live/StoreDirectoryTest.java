package kvstore.course.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreDirectoryTest {
    private final List<String> messages = new ArrayList<>();

    private static Path temporaryRoot(StoreDirectory directory) {
        return Objects.requireNonNull(directory.path().getParent());
    }

    @Test
    void closingDeletesATemporaryDirectory() throws IOException {
        StoreDirectory directory = StoreDirectory.of(null);
        Files.createDirectory(directory.path());
        Files.writeString(directory.path().resolve("wal.log"), "entries");

        directory.close();

        assertThat(temporaryRoot(directory)).doesNotExist();
    }

    @Test
    void leftoversOfAKilledProcessAreRemovedAndReported() throws IOException {
        Path left = Files.createTempDirectory("kv-live-");
        Files.createDirectory(left.resolve("data"));
        Files.writeString(left.resolve("data/wal.log"), "entries");
        Files.writeString(left.resolve("owner"), "process 1\n"); // not locked by any process

        try (StoreDirectory directory = StoreDirectory.of(null)) {
            directory.removeLeftOvers(messages::add);

            assertThat(messages).anyMatch(message -> message.startsWith("removed " + left + ","));
            assertThat(left).doesNotExist();
            assertThat(temporaryRoot(directory)).isDirectory();
        }
    }

    @Test
    void usedOrUnmarkedDirectoryIsKept() throws IOException {
        Path unmarked = Files.createTempDirectory("kv-live-");
        try (StoreDirectory first = StoreDirectory.of(null);
                StoreDirectory second = StoreDirectory.of(null)) {
            first.removeLeftOvers(messages::add);
            second.removeLeftOvers(messages::add);

            assertThat(temporaryRoot(first)).isDirectory();
            assertThat(temporaryRoot(second)).isDirectory();
            assertThat(unmarked).isDirectory();
        } finally {
            Files.delete(unmarked);
        }
    }

    @Test
    void directoryOfTheUserIsKeptAndNoLeftoversAreRemoved(@TempDir Path own) throws IOException {
        Path left = Files.createTempDirectory("kv-live-");
        Files.writeString(left.resolve("owner"), "process 1\n");
        try (StoreDirectory directory = StoreDirectory.of(own)) {
            directory.removeLeftOvers(messages::add);
        }

        assertThat(messages).isEmpty();
        assertThat(own).isDirectory();
        Files.deleteIfExists(left.resolve("owner"));
        Files.deleteIfExists(left);
    }
}
