package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands in directories without a store: a mistyped name, or files of other programs. */
class ForeignDirectoryTest {
    @TempDir
    Path directory;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void start() {
        run = new Run(directory);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "scan",
                "compact",
                "count",
                "export -",
                "get a",
                "stats --json",
                "flush",
                "sync",
                "explain get a",
                "verify",
                "upgrade"
            })
    void readingCreatesNothingAndFailsBecauseThereIsNoStore(String line) throws IOException {
        assertThat(run.kv(line.split(" ", -1))).isEqualTo(4);
        assertThat(run.output()).isEmpty();
        assertThat(run.errors()).contains("there is no store in " + directory);
        assertThat(directory).isEmptyDirectory();

        Files.writeString(directory.resolve("notes.txt"), "mine");
        assertThat(run.kv(line.split(" ", -1))).isEqualTo(4);
        assertThat(directory.toFile().list()).containsExactly("notes.txt");

        run.variable("KV_DATA", directory.resolve("mistyped").toString());
        assertThat(run.kv(line.split(" ", -1))).isEqualTo(4);
        assertThat(directory.toFile().list()).containsExactly("notes.txt");
    }

    @Test
    void exportOfAMissingStoreKeepsThePreviousExport() throws IOException {
        Path export = Files.writeString(directory.resolve("nightly.jsonl"), "the previous export");
        run.variable("KV_DATA", directory.resolve("mistyped").toString());

        assertThat(run.kv("export", export.toString())).isEqualTo(4);
        assertThat(export).hasContent("the previous export");
    }

    @Test
    void checkpointOfAMissingStoreIsRefused() {
        Path copy = directory.resolve("copy");

        assertThat(run.kv("checkpoint", copy.toString())).isEqualTo(4);
        assertThat(run.errors()).contains("there is no store in");
        assertThat(copy).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"put a 1", "import -", "--plain", "shell", "explain put a 1"})
    void writingNextToOtherFilesNeedsCreate(String line) throws IOException {
        Files.writeString(directory.resolve("notes.txt"), "mine");

        assertThat(run.kv(line.split(" ", -1))).isEqualTo(4);
        assertThat(run.errors())
                .contains("holds files, but no store; give --data a store")
                .contains("--create")
                .hasLineCount(1);
        assertThat(directory.toFile().list()).containsExactly("notes.txt");

        assertThat(run.kv(("--create " + line).split(" ", -1))).isZero();
        assertThat(directory.resolve("STORE")).exists();
        assertThat(run.kv("put", "b", "2")).as("the directory is a store now").isZero();
    }

    @Test
    void hiddenFilesDoNotCount() throws IOException {
        Files.writeString(directory.resolve(".gitkeep"), "");

        assertThat(run.kv("put", "a", "1")).isZero();
    }
}
