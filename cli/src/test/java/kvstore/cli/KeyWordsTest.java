package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys and values that look like options. */
class KeyWordsTest {
    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void freshDirectory() {
        run = new Run(temporary.resolve("data"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-h",
                "--help",
                "-hello",
                "-V",
                "--version",
                "--data",
                "--plain",
                "-v",
                "--engine=map",
                "-dance",
                "--"
            })
    void valueMayLookLikeAnyOption(String value) {
        assertThat(run.kv("put", "mode", value)).isZero();

        assertThat(run.kv("get", "mode")).isZero();
        assertThat(run.output()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "-V", "-hello", "-dance", "--data", "--unknown"})
    void keyMayLookLikeAnOption(String key) {
        assertThat(run.kv("put", key, "1")).isEqualTo(key.equals("--data") ? 2 : 0);
        assertThat(run.kv("put", "--", key, "1")).isZero();

        assertThat(run.kv("get", key)).isZero();
        assertThat(run.output()).isEqualTo("1");
        assertThat(run.kv("delete", key)).isZero();
        assertThat(run.kv("get", "--", key)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put a 1 --data DIR",
                "put a 1 -d DIR --verbose",
                "put a 1 -dDIR",
                "put a 1 --data=DIR",
                "put --data DIR a 1",
                "put a --data DIR 1",
                "put -v a 1 --data DIR",
                "put --data DIR -- a 1"
            })
    void optionsWorkBeforeAndAfterKeyAndValue(String line) {
        String other = temporary.resolve("other").toString();

        assertThat(run.kv(line.replace("DIR", other).split(" ", -1)))
                .as(run.errors())
                .isZero();
        run.variable("KV_DATA", other).kv("get", "a");
        assertThat(run.output()).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource({"--plain", "--data", "-h", "--"})
    void optionsMayFollowAValueThatLooksLikeOne(String value) {
        String other = temporary.resolve("other").toString();

        assertThat(run.kv("put", "a", value, "--data", other)).isZero();
        run.kv("get", "a", "--data", other);
        assertThat(run.output()).isEqualTo(value);
    }

    /**
     * If an option appears where the key should be, the user may have forgotten the key, so the command does not guess.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {"put --plain 1", "put --data x", "get -v --plain", "put a", "get", "delete --", "put a 1 --help"
            })
    void missingOrSurplusWordsStoreNothing(String line) {
        assertThat(run.kv(line.split(" ", -1))).isEqualTo(2);
        assertThat(temporary).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"put --help", "put -h", "put --plain --help", "get --help", "delete --help", "explain get --help"
            })
    void helpIsShownIfNothingElseIsGiven(String line) {
        assertThat(run.kv(line.split(" ", -1))).isZero();
        assertThat(run.output()).startsWith("Usage: kv ");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void helpIsNeverTheValueOfAKey() {
        run.kv("put", "a", "1");

        assertThat(run.kv("get", "-h")).isEqualTo(1);
        assertThat(run.output()).isEmpty();
    }

    @Test
    void boundsOfAScanMayLookLikeOptions() {
        run.input("-a\t1\n-h\t2\n--limit\t3\n").kv("import", "-", "--format", "lines");

        run.kv("scan", "--prefix=-h");
        assertThat(run.output()).isEqualTo("-h\t2\n");
        run.kv("scan", "--from", "-a", "--to", "-h");
        assertThat(run.output()).isEqualTo("-a\t1\n");
        run.kv("count", "--prefix", "--limit");
        assertThat(run.output()).isEqualTo("1\n");
    }

    @Test
    void explainedOperationsTakeTheSameWords() {
        assertThat(run.kv("explain", "put", "a", "--json", "--json")).isZero();
        assertThat(run.output()).startsWith("{");

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo("--json");
    }
}
