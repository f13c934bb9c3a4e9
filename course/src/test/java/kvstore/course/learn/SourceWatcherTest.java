package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceWatcherTest {
    @Test
    void savedSourceIsReportedOnce(@TempDir Path directory) throws IOException {
        Path source =
                Files.createFile(Files.createDirectory(directory.resolve("a")).resolve("A.java"));
        SourceWatcher watcher = new SourceWatcher(List.of(directory));

        Files.writeString(source, "class A {}");

        assertThat(watcher.poll()).isTrue();
        assertThat(watcher.poll()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {".A.java.swp", ".#A.java", "A.java~"})
    void temporaryFileOfAnEditorIsIgnored(String name, @TempDir Path directory) throws IOException {
        SourceWatcher watcher = new SourceWatcher(List.of(directory));

        Files.createFile(directory.resolve(name));

        assertThat(watcher.poll()).isFalse();
    }
}
