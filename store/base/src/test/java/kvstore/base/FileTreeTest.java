package kvstore.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @Test
    void deleteDoesNotFollowSymbolicLinks(@TempDir Path parent, @TempDir Path elsewhere) throws IOException {
        Path kept = Files.writeString(elsewhere.resolve("kept"), "text");
        Path below = Files.createDirectories(parent.resolve("tree/below"));
        Files.writeString(below.resolve("file"), "text");
        Files.createSymbolicLink(below.resolve("link"), elsewhere);

        FileTree.delete(parent.resolve("tree"));

        assertThat(parent).isEmptyDirectory();
        assertThat(kept).exists();
    }

    @Test
    void missingPathIsEmptyAndCanBeDeleted(@TempDir Path parent) throws IOException {
        FileTree.delete(parent.resolve("gone"));

        assertThat(FileTree.bytes(parent.resolve("gone"))).isZero();
    }
}
