package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultLocationTest {
    private static final Path SOURCE = Path.of("week1-wal/src/main/java/kvstore/simple/log/Payload.java");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private Path root = Path.of("unused");

    @BeforeEach
    void makeARepository() throws IOException {
        root = Files.createDirectory(directory.resolve("repository"));
    }

    @Test
    void copyIsInTheRepositoryWhereverTheCommandIsGiven() throws IOException {
        Path elsewhere = Files.createDirectories(directory.resolve("somewhere/else"));

        assertThat(DefaultLocation.of(Week.WEEK1, elsewhere, root)).isEqualTo(root.resolve("learn/week1"));
        assertThat(DefaultLocation.of(Week.WEEK1, root, root)).isEqualTo(root.resolve("learn/week1"));
    }

    @Test
    void directoryOfThatNameInTheWorkingDirectoryComesFirst() throws IOException {
        Path elsewhere = Files.createDirectories(directory.resolve("elsewhere"));
        Files.createDirectory(elsewhere.resolve("learn"));

        assertThat(DefaultLocation.of(Week.WEEK2, elsewhere, root)).isEqualTo(elsewhere.resolve("learn/week2"));
    }

    @Test
    void copyInADirectoryThatGetsDeletedIsMovedToTheRepositorysOwnPlace() throws IOException {
        Path endangered = root.resolve("target/page/learn/week1");
        write(endangered, "solved");

        Path place = DefaultLocation.of(Week.WEEK1, root, root);

        assertThat(place).isEqualTo(root.resolve("learn/week1"));
        assertThat(place.resolve(SOURCE)).hasContent("solved");
        assertThat(endangered).isSymbolicLink();
        assertThat(endangered.resolve(SOURCE)).hasContent("solved");
    }

    @Test
    void pomOfAMovedCopyStillFindsTheRepository() throws IOException {
        Path endangered = root.resolve("target/page/learn/week1");
        write(endangered, "solved");
        Files.writeString(root.resolve("pom.xml"), "<module>common</module><module>week1-wal</module>");
        Files.writeString(endangered.resolve("pom.xml"), MavenFiles.aggregator(Week.WEEK1, endangered, root));

        Path place = DefaultLocation.of(Week.WEEK1, root, root);

        assertThat(place.resolve("pom.xml")).hasContent(MavenFiles.aggregator(Week.WEEK1, place, root));
    }

    @Test
    void copyInTheRepositorysOwnPlaceIsNeverReplaced() throws IOException {
        write(root.resolve("target/page/learn/week1"), "older");
        write(root.resolve("learn/week1"), "newer");

        Path place = DefaultLocation.of(Week.WEEK1, root, root);

        assertThat(place.resolve(SOURCE)).hasContent("newer");
        assertThat(root.resolve("target/page/learn/week1").resolve(SOURCE)).hasContent("older");
    }

    private static void write(Path copy, String text) throws IOException {
        Files.createDirectories(copy.resolve(SOURCE).resolveSibling(""));
        Files.writeString(copy.resolve(SOURCE), text);
    }
}
