package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.cli.terminal.StandardInput;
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
                "-",
                "--"
            })
    void afterTwoDashesAValueMayLookLikeAnyOption(String value) {
        assertThat(run.input("unread").kv("put", "--", "mode", value)).isZero();

        assertThat(run.kv("get", "mode")).isZero();
        assertThat(run.output()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "-V", "-dance", "--data", "--help", "--", "-"})
    void afterTwoDashesAKeyMayLookLikeAnyOption(String key) {
        assertThat(run.kv("put", "--", key, "1")).isZero();

        assertThat(run.kv("get", "--", key)).isZero();
        assertThat(run.output()).isEqualTo("1");
        assertThat(run.kv("delete", "--", key)).isZero();
        assertThat(run.kv("get", "--", key)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "-hello", "---", "-----BEGIN KEY-----", "-- a comment"})
    void wordThatIsNoOptionNeedsNoDashes(String word) {
        assertThat(run.kv("put", word, word)).isZero();

        assertThat(run.kv("get", word)).isZero();
        assertThat(run.output()).isEqualTo(word);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put a --stdn",
                "put a -stdin",
                "put a --file=x.json",
                "put --if_absent a",
                "get --raws",
                "delete --all",
                "delete --prefx=a",
                "explain put a --stdn"
            })
    void mistypedOptionIsAUsageError(String line) {
        run.kv("put", "a", "old");

        assertThat(run.input("new").kv(line.split(" ", -1))).isEqualTo(2);

        assertThat(run.errors()).contains("unknown option", "put -- before");
        run.kv("scan");
        assertThat(run.output()).isEqualTo("a\told\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE --prefix=a",
                "DELETE --all",
                "COUNT --prefix=a",
                "SCAN --reverse",
                "GET --help",
                "PUT --ttl 30s a new",
                "PUT a --ttl 30s new",
                "PUT a new --ttl 30s",
                "SET a new --if-absent",
                "PUT a --stdin",
                "EXPLAIN PUT a new --if-version=3"
            })
    void optionInTheShellIsNeverData(String line) {
        run.kv("put", "a", "old");

        assertThat(run.input(line).kv()).isEqualTo(2);

        assertThat(run.output()).isEmpty();
        run.kv("scan");
        assertThat(run.output()).isEqualTo("a\told\n");
    }

    @Test
    void shellTakesSuchAKeyInQuotesAndOtherOptionsInAValue() {
        assertThat(run.input("PUT \"--all\" ls --color").kv()).isZero();

        assertThat(run.kv("get", "--", "--all")).isZero();
        assertThat(run.output()).isEqualTo("ls --color");
    }

    @Test
    void deletionOfAPatternSaysThatNothingWasDeleted() {
        run.input("PUT token:1 x\nPUT star* x").kv();

        assertThat(run.kv("delete", "token:*")).isZero();
        assertThat(run.errors()).contains("nothing was deleted", "--prefix");
        assertThat(run.input("DELETE token:*").kv()).isZero();
        assertThat(run.output()).contains("nothing was deleted").doesNotContain("Deleted");

        assertThat(run.kv("delete", "star*")).isZero();
        run.kv("scan");
        assertThat(run.output()).isEqualTo("token:1\tx\n");
    }

    /** These are the lines that remain of {@code kv put a $EMPTY OPTION}. */
    @ParameterizedTest
    @ValueSource(
            strings = {"--if-absent", "--if-version=3", "--ttl=5s", "--ttl", "--plain", "-dother", "--help", "-h", "--"
            })
    void optionNeverTakesThePlaceOfAMissingValue(String option) {
        run.kv("put", "a", "kept");

        assertThat(run.kv("put", "a", option)).isEqualTo(2);

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo("kept");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put a -", "put a - --plain", "put --stdin -- a", "explain put --stdin a"})
    void valueIsReadFromStandardInputOnRequest(String line) {
        assertThat(run.input("piped").kv(line.split(" ", -1))).as(run::errors).isZero();

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo("piped");
    }

    @Test
    void dashDoesNotSilentlyTakeThePlaceOfARedirectedFile() throws IOException {
        run.kv("put", "a", "kept");

        assertThat(putDashWithFileAt(0)).isEqualTo(2);

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo("kept");
    }

    @Test
    void dashIsStoredInALoopThatReadsAFile() throws IOException {
        assertThat(putDashWithFileAt("a -\n".length())).isZero();

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo("-");
    }

    private int putDashWithFileAt(int offset) throws IOException {
        Path rows = Files.writeString(temporary.resolve("rows"), "a -\nb 2\n");
        try (FileInputStream in = new FileInputStream(rows.toFile())) {
            in.skipNBytes(offset);
            Environment environment = new Environment(
                    new StandardInput(in), OutputStream.nullOutputStream(), System.err, Map.of(), Terminals.none());
            return Kv.run(environment, "--data", temporary.resolve("data").toString(), "put", "--", "a", "-");
        }
    }

    @Test
    void dashGetsANoteOnlyIfAPipeHoldsInput() {
        assertThat(run.kv("put", "--", "a", "-")).isZero();
        assertThat(run.errors()).isEmpty();

        assertThat(run.input("piped").kv("put", "--", "a", "-")).isZero();
        assertThat(run.errors()).contains("--stdin");
    }

    @Test
    void fileNameThatJavaCouldNotReadIsRefused() {
        assertThat(run.kv("--data", temporary + "/caf\uFFFD", "put", "a", "1")).isEqualTo(2);

        assertThat(run.errors()).contains("is not UTF-8");
        assertThat(temporary).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET a v EX 10",
                "set a two words px 500 get",
                "SET a v NX",
                "SET a v XX KEEPTTL",
                "SET a v GET",
                "SET a v IFEQ old",
                "EXPLAIN SET a v EX 10"
            })
    void shellDoesNotStoreTheOptionsOfRedis(String line) {
        assertThat(run.input("PUT a kept\n" + line + "\nGET a\n").kv("--plain")).isEqualTo(2);

        assertThat(run.errors()).contains("line 2: SET does not take Redis's option");
        assertThat(run.output()).endsWith("kept\n");
    }

    @ParameterizedTest
    @CsvSource({"PUT, v EX 10", "SET, what you get", "SET, NX", "SET, my ex wife", "SET, EX 10"})
    void shellStoresAnyOtherText(String verb, String value) {
        assertThat(run.input(verb + " a " + value).kv()).as(run::errors).isZero();

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo(value);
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

    @ParameterizedTest
    @ValueSource(strings = {"get -h", "delete -h", "delete a --help"})
    void helpIsNeverTakenForTheResultOfAnOperation(String line) {
        assertThat(run.kv(line.split(" ", -1))).isEqualTo(2);

        assertThat(run.output()).isEmpty();
        assertThat(run.errors()).startsWith("Usage: kv ").contains("put -- before");
        assertThat(temporary).isEmptyDirectory();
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
        assertThat(run.kv("explain", "put", "--json", "--", "a", "--json")).isZero();
        assertThat(run.output()).startsWith("{");

        run.kv("get", "a");
        assertThat(run.output()).isEqualTo("--json");
    }
}
