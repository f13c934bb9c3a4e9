package kvstore.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreLocationTest {
    @Test
    void optionOverridesTheVariable(@TempDir Path directory) throws IOException {
        assertThat(StoreLocation.choose(directory, "elsewhere")).isEqualTo(directory);
    }

    @Test
    void fileIsRejected(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThatThrownBy(() -> StoreLocation.choose(file, null))
                .hasMessage("--in names a directory, and " + file + " is a file");
    }

    @Test
    void ramDiskIsTheLastResort() throws IOException {
        Path ram = Path.of("/dev/shm");
        Path disk = Path.of("").toAbsolutePath();
        Path missing = disk.resolve("missing");
        assumeTrue(isTmpfs(ram), "needs a RAM disk");
        assumeFalse(isTmpfs(disk), "needs a disk");

        assertThat(StoreLocation.firstOnDisk(List.of(ram, missing, disk))).isEqualTo(disk);
        assertThat(StoreLocation.firstOnDisk(List.of(ram, missing))).isEqualTo(ram);
    }

    private static boolean isTmpfs(Path directory) throws IOException {
        return Files.exists(directory) && Files.getFileStore(directory).type().equals("tmpfs");
    }
}
