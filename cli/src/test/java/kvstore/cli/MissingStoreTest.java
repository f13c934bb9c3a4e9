package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kvstore.cli.terminal.ExitStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and scripts with a mistyped directory. */
class MissingStoreTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"delete token", "delete --prefix token", "explain delete token"})
    void deleteFailsAndCreatesNothing(String line) {
        Run run = new Run(directory.resolve("typo"));

        assertThat(run.kv(line.split(" ", -1))).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(run.errors()).contains("there is no store in");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE token", "DELETE --prefix token", "GET token", "COUNT", "SCAN", "FLUSH"})
    void scriptWithoutAPutFailsAndCreatesNothing(String line) {
        Run run = new Run(directory.resolve("typo"));

        assertThat(run.input(line).kv()).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(run.output()).isEmpty();
        assertThat(run.errors()).contains("there is no store in");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT a 1", ":timer on\nEXPLAIN PUT a 1", "BEGIN\nGET a\nPUT a 1\nCOMMIT"})
    void putOfAScriptCreatesTheStore(String script) {
        Run run = new Run(directory.resolve("new"));

        assertThat(run.input(script).kv()).as(run::errors).isZero();

        assertThat(run.kv("get", "a")).isZero();
    }

    @Test
    void createOptionLetsAScriptBeginWithARead() {
        Run run = new Run(directory.resolve("new"));

        assertThat(run.input("COUNT").kv("--create")).as(run::errors).isZero();
    }
}
