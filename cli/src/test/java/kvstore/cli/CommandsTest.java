package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.shell.ShellWords;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every verb of the shell is also a command of {@code kv}. */
class CommandsTest {
    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    static List<String> shellWords() {
        return ShellWords.all();
    }

    @BeforeEach
    void threeCities() {
        run = new Run(temporary.resolve("data"));
        run.input("a\t0\ncity:1\tOslo\ncity:2\tTurku\n").kv("import", "-", "--format", "lines");
    }

    @ParameterizedTest
    @MethodSource("shellWords")
    @LongTest
    void everyVerbOfTheShellIsACommand(String word) {
        assertThat(run.kv("help", word)).as(run.errors()).isZero();
        assertThat(run.output()).isNotBlank();
    }

    @ParameterizedTest
    @CsvSource({
        "set b 1, ''",
        "SET b 1, ''",
        "del a, ''",
        "count, '3\n'",
        "count city, '2\n'",
        "count --from b, '2\n'",
        "scan city:2, 'city:2\tTurku\n'",
        "Get a, 0",
        "flush, ''",
        "sync, ''",
        "quit, ''",
        "exit, ''"
    })
    void commandDoesWhatTheVerbDoes(String line, String output) {
        assertThat(run.kv(line.split(" ", -1))).as(run.errors()).isZero();
        assertThat(run.output()).isEqualTo(output);
    }

    /** The first case has no command, so it opens the shell. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--durability sync",
                "--durability sync sync",
                "--durability=sync count",
                "--durability sync get a"
            })
    void valueOfAnOptionMayBeTheNameOfACommand(String line) {
        assertThat(run.input("").kv(line.split(" ", -1))).as(run.errors()).isZero();
        assertThat(run.errors()).isEmpty();
    }

    @Test
    void readRunsTheLinesOfAFile() throws Exception {
        Path file = Files.writeString(temporary.resolve("more.kv"), "PUT b 1\nGET b\n");

        assertThat(run.kv(":read", file.toString())).isZero();
        assertThat(run.output()).isEqualTo("✅ OK\n📦 1\n");
    }

    @Test
    void helpAloneShowsAllCommands() {
        assertThat(run.kv("help")).isZero();
        assertThat(run.output()).contains("Usage: kv ", "  put ", "  count ");
        assertThat(run.kv("help", "pat")).isEqualTo(2);
        assertThat(run.errors()).contains("unknown command 'pat'; did you mean put?");
    }

    /** Nothing of the course is on this module's path, as with {@code kv.jar} alone. */
    @Test
    void programWithoutTheCourseSaysWhereItsCommandsAre() {
        assertThat(run.kv("quiz")).isEqualTo(2);
        assertThat(run.errors())
                .contains("'quiz' is a command of the course", "./kv has it")
                .hasLineCount(1);
        run.kv("--help");
        assertThat(run.output())
                .contains("Use a store:", "  watch ")
                .doesNotContain("in the course:", "  learn ", "quiz");
    }

    @ParameterizedTest
    @CsvSource({"scan, ''", "count, '0\n'"})
    void prefixThatLooksLikeAPatternGetsAHint(String command, String output) {
        assertThat(run.kv(command, "city*")).isZero();
        assertThat(run.output()).isEqualTo(output);
        assertThat(run.errors()).isEqualTo("kv: no key starts with 'city*'; write a prefix without * at the end\n");
    }

    @Test
    void emptyPrefixSelectsAllKeys() {
        assertThat(run.kv("delete", "a") + run.kv("count", "")).isZero();
        assertThat(run.output()).isEqualTo("2\n");
        assertThat(run.kv("scan", "--prefix=")).isZero();
        assertThat(run.output()).hasLineCount(2);
    }

    @Test
    void starInAPrefixHasNoSpecialMeaning() {
        run.kv("put", "city*", "all");

        run.kv("scan", "city*");
        assertThat(run.output()).isEqualTo("city*\tall\n");
        assertThat(run.errors()).isEmpty();
    }
}
