package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.terminal.Environment.Terminals;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exit statuses of piped transactions, and {@code kv delete --prefix}. */
class TransactionCommandsTest {
    private static final String ALL = "a:1\t1\na:2\t2\nb\t3\n";

    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void threeKeys() {
        run = new Run(temporary.resolve("data")).variable("KV_ENGINE", "leveled");
        run.input(ALL).kv("import", "-", "--format", "lines");
    }

    @Test
    void pipedTransactionCommits() {
        assertThat(run.input("BEGIN\nDELETE --prefix a:\nPUT a:3 4\nCOMMIT\n").kv())
                .isZero();
        assertThat(contents()).isEqualTo("a:3\t4\nb\t3\n");
    }

    @Test
    void inputThatEndsInsideATransactionFails() {
        assertThat(run.input("BEGIN\nDELETE b\n").kv()).isEqualTo(2);
        assertThat(run.errors()).contains("rolled back");
        assertThat(contents()).isEqualTo(ALL);
    }

    @Test
    void fileThatEndsInsideATransactionFails() throws IOException {
        Path file = Files.writeString(temporary.resolve("script"), "BEGIN\nDELETE b\n");

        assertThat(run.kv(":read", file.toString())).isEqualTo(2);
        assertThat(contents()).isEqualTo(ALL);
    }

    @Test
    void beginIsNotAOneShotCommand() {
        assertThat(run.kv("begin")).isEqualTo(2);
        assertThat(run.output()).isEmpty();
    }

    @Test
    void prefixDeletionWarnsOfTheFormatBeforeItAsks() {
        run.terminals(new Terminals(true, false, true, true));

        assertThat(run.input("n\n").kv("delete", "--prefix", "a:")).isNotZero();
        assertThat(run.errors()).containsSubsequence("older releases", "cannot be undone", "[y/N]");
        assertThat(contents()).isEqualTo(ALL);

        assertThat(run.input("y\n").kv("delete", "--prefix", "a:")).isZero();
        assertThat(contents()).isEqualTo("b\t3\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete|--prefix|", "delete|--prefix=", "delete|--prefix", "delete|--prefix|a|b"})
    void missingOrAmbiguousPrefixDeletesNothing(String line) {
        assertThat(run.kv(line.split("\\|", -1))).isEqualTo(2);
        assertThat(contents()).isEqualTo(ALL);
    }

    @Test
    void keyMayBeNamedLikeTheOption() {
        run.kv("put", "--", "--prefix", "1");

        assertThat(run.kv("delete", "--", "--prefix")).isZero();
        assertThat(contents()).isEqualTo(ALL);
    }

    @Test
    void prefixThatMatchesNothingIsReported() {
        assertThat(run.kv("delete", "--prefix", "a:*")).isZero();
        assertThat(run.errors()).contains("nothing was deleted", "without *");
    }

    private String contents() {
        run.kv("scan");
        return run.output();
    }
}
