package kvstore.course.raft.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.cli.Run;
import kvstore.lab.bugs.SourceTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftCommandTest {
    /** No write can succeed without a quorum, so this run fails even with correct nodes. */
    private static final String FAILING = "n1 timeout\nn1 > n2\nn2 > n1\ncalm without n2 n3\n";

    @TempDir
    Path temporary;

    private final Run run = new Run(Path.of("unused"));

    private Path file(String text) throws IOException {
        return Files.writeString(temporary.resolve("some.run"), text);
    }

    @Test
    void seedsPrintStatsAndNoFailure() {
        assertThat(run.kv("raft", "--seeds", "20")).isZero();

        assertThat(run.output())
                .startsWith("20 seeds and ")
                .contains(" steps a second", " leaders, ", " of 31 rules have decided something; checksum ")
                .endsWith("no check failed\n");
    }

    @Test
    void sameSeedHasTheSameChecksum() {
        run.kv("raft", "--seed", "7");
        String first = run.output().replaceAll(".* a second", "");

        run.kv("raft", "--seed", "7", "--seeds", "1");

        assertThat(run.output()).contains("checksum ").endsWith(first);
    }

    @Test
    void failureHasItsOwnStatusAndIsDrawnIn80Columns() throws IOException {
        assertThat(run.kv("raft", "--plain", file(FAILING).toString())).isEqualTo(3);

        assertThat(run.output())
                .startsWith("LIVE broken in step 4: ")
                .contains("PreVote -", "wants t1", "all faults end, but n2 n3 stay down");
        assertThat(run.output().lines().skip(2)).allMatch(line -> line.length() <= 80);
        assertThat(run.output().chars()).allMatch(letter -> letter < 128);
    }

    @Test
    void plantedBugIsShownWithTheRunThatItBreaks() {
        assertThat(run.kv("raft", "--bug", "one-majority-of-all")).isEqualTo(3);

        assertThat(run.output())
                .startsWith("one-majority-of-all: ")
                .contains("breaks rule 28: ", "week7-raft/src/main/java/kvstore/raft/State.java", "LC broken in step ");
    }

    @Test
    void searchWithABugShrinksWhatItFindsAndSaysHowToRepeatIt() {
        assertThat(run.kv("raft", "--bug", "append-answered-before-saved", "--seeds", "500"))
                .isEqualTo(3);

        assertThat(run.output())
                .containsPattern("seed [0-9]+: [0-9]+ steps, [0-9]+ after shrinking; again: kv raft --seed [0-9]+ "
                        + "--profile log --bug append-answered-before-saved\n")
                .contains("The same as a file:\n\nnodes n");
    }

    @Test
    void diagramShowsAnElectionThatFailsAfterTheFaultsHaveEnded() throws IOException {
        String figure8 = Files.readString(SourceTree.find().root().resolve("docs/week7/runs/old-entry.run"));
        Path calm = file(figure8.substring(0, figure8.lastIndexOf("n3 > n2")) + "n1 > n2 #3 lost\ncalm without n1\n");

        assertThat(run.kv("raft", "--basic", "--bug", "old-terms-committed", calm.toString()))
                .isEqualTo(3);

        Matcher verdict = Pattern.compile("LC broken in step (\\d+): n3 leads term (\\d+)")
                .matcher(run.output());
        assertThat(verdict.find()).as(run::output).isTrue();
        assertThat(run.output()).containsPattern("(?m)^" + verdict.group(1) + " .*leads t" + verdict.group(2));
    }

    @Test
    void pageNeedsNoOtherFileAndHasVariantsOfTheRun() throws IOException {
        Path page = temporary.resolve("run.html");

        assertThat(run.kv("raft", file(FAILING).toString(), "--html", page.toString()))
                .isEqualTo(3);

        assertThat(Files.readString(page))
                .startsWith("<!doctype html>")
                .contains("prefers-color-scheme", "LIVE broken in step 4", "\"difference\":\"late\"", "rule 8: ")
                .doesNotContain("https:", "src=", "{trace}", "{script}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--seeds 0",
                "--seed x",
                "--profile reading",
                "--bug vote-forgoten",
                "--seed 1 some.run",
                "--html run.txt",
                "one.run two.run"
            })
    void mistakesAreUsageErrorsInOneSentence(String arguments) {
        assertThat(run.kv(("raft " + arguments).split(" "))).isEqualTo(2);

        assertThat(run.errors().lines()).hasSize(1);
        assertThat(run.errors()).startsWith("kv: ").doesNotContain("internal error");
        assertThat(run.output()).isEmpty();
    }

    @Test
    void lineThatIsNoStepIsNamed() throws IOException {
        assertThat(run.kv("raft", file("n1 timeout\nn1 sleeps\n").toString())).isEqualTo(2);

        assertThat(run.errors()).startsWith("kv: line 2 of the run is no step: 'n1 sleeps'; steps are such as ");
    }

    @Test
    void missingFileIsReported() {
        assertThat(run.kv("raft", temporary.resolve("missing.run").toString())).isEqualTo(4);

        assertThat(run.errors()).contains("missing.run");
    }
}
