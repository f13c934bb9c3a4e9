package kvstore.course.crashlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.Run;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrashLabCommandTest {
    @TempDir
    Path temporary;

    private final Run run = new Run(Path.of("unused"));

    @Test
    @GateTest
    void plainHeatMapIsAsciiOfEightyColumnsAndEndsWithTheTotals() {
        assertThat(run.kv("crash-lab", "--scenario", "reopen", "--seed", "3", "--plain"))
                .isZero();

        assertThat(run.output())
                .containsPattern("rename to wal\\.log +[0-9]+")
                .contains("crash states", ": 0 violations");
        assertThat(run.output().lines()).allMatch(line -> line.length() <= 80);
        assertThat(run.output().chars()).allMatch(letter -> letter < 128);
    }

    @Test
    @LongTest
    void statesContinueWithNextSeeds() {
        run.kv("crash-lab", "--scenario", "reopen", "--plain");
        String oneSeed = run.output();

        run.kv("crash-lab", "--scenario", "reopen", "--plain", "--states", "3000");

        assertThat(run.output()).isNotEqualTo(oneSeed).containsPattern("[3-9],[0-9]{3} crash states");
    }

    @Test
    void pageNeedsNoOtherFile() throws IOException {
        Path page = temporary.resolve("heat.html");

        assertThat(run.kv("crash-lab", "--scenario", "reopen", "--html", page.toString()))
                .isZero();

        assertThat(Files.readString(page))
                .startsWith("<!doctype html>")
                .contains("prefers-color-scheme", "Power lost after", "rename to wal.log")
                .doesNotContain("http:", "https:", "src=");
    }

    @Test
    void pageThatCannotBeWrittenIsNoticedBeforeAnythingIsDone() throws IOException {
        Path notes = Files.writeString(temporary.resolve("notes.md"), "mine");
        Path nowhere = temporary.resolve("nowhere/heat.html");

        assertThat(run.kv("crash-lab", "--html", notes.toString())).isEqualTo(2);
        assertThat(run.errors()).contains("names a file that ends in .html, not '" + notes);
        assertThat(notes).hasContent("mine");

        assertThat(run.kv("crash-lab", "--html", nowhere.toString())).isEqualTo(4);
        assertThat(run.errors()).contains("there is no directory");
        assertThat(run.output()).isEmpty();
    }

    @Test
    void existingPageIsReplacedOnlyOnRequest() throws IOException {
        Path page = Files.writeString(temporary.resolve("heat.html"), "precious");

        assertThat(run.kv("crash-lab", "--scenario", "reopen", "--html", page.toString()))
                .isEqualTo(4);
        assertThat(run.errors()).contains(page + " exists already", "--replace");
        assertThat(page).hasContent("precious");

        assertThat(run.kv("crash-lab", "--scenario", "reopen", "--html", page.toString(), "--replace"))
                .isZero();
        assertThat(page).content().startsWith("<!doctype html>");
    }

    @Test
    void replayShowsDiskContentsAndRecoveryOutcome() {
        assertThat(run.kv("crash-lab", "--scenario", "commits", "--state", "after 40: none"))
                .isZero();

        assertThat(run.output())
                .contains(
                        "Power was lost after operation 40",
                        "Files on the disk:",
                        "wal.log, ",
                        "The engine opened and closed the store")
                .containsPattern("Commits promised: [0-9]+, begun: [0-9]+, found: [0-9]+");
    }

    @Test
    void stateAfterAStateIsFoundToo() {
        assertThat(run.kv("crash-lab", "--scenario", "commits", "--state", "after 40: none, then after 3: all"))
                .isZero();

        assertThat(run.output()).contains("Power was lost after operation 40", "Power was lost after operation 3");
    }

    @Test
    @LongTest
    void bugIsShownInTheEngineThatWasAskedForAlone() {
        assertThat(run.kv("crash-lab", "--bug", "keys-compared-as-signed", "--engine", "map"))
                .isZero();

        assertThat(run.output())
                .contains("keys-compared-as-signed, in map", "map, model: ", "broken: P")
                .doesNotContain("lsm, model: ");
    }

    @Test
    @LongTest
    void heatMapOfABugShowsWhereItStrikesAndHowToSeeAStateOfIt() {
        assertThat(run.kv("crash-lab", "--bug", "batch-split", "--scenario", "reopen", "--plain"))
                .isEqualTo(3);

        assertThat(run.output())
                .contains("engine lsm, scenario reopen,", "bug batch-split", "broken: P")
                .contains("again: ./kv crash-lab --engine lsm --bug batch-split --scenario reopen --seed 1 --state '")
                .doesNotContain(": 0 violations");
    }

    @Test
    void bugThatTheEngineCannotHaveIsAUsageErrorThatSaysWhichCan() {
        assertThat(run.kv("crash-lab", "--bug", "memtables-oldest-first", "--engine", "map"))
                .isEqualTo(2);

        assertThat(run.output()).isEmpty();
        assertThat(run.errors())
                .contains("engine map cannot have the bug 'memtables-oldest-first', only lsm and leveled can");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--bug batch-splitt",
                "--bug batch-split --scenario nothing",
                "--bugs --scenario mixed",
                "--state after_40:_none --states 10",
                "--scenario nothing",
                "--engine nothing",
                "--seed x",
                "--states 0",
                "--state nonsense",
                "--state after_999999:_none"
            })
    void mistakesAreUsageErrorsInOneSentence(String arguments) {
        String[] words = ("crash-lab " + arguments).split(" ");
        words[2] = words[2].replace('_', ' ');

        assertThat(run.kv(words)).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: ").doesNotContain("internal error");
    }
}
