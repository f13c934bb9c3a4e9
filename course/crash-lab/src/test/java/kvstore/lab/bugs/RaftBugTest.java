package kvstore.lab.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import kvstore.raft.sim.SeedSimulator;
import kvstore.raft.trace.Findings;
import kvstore.raft.trace.FoundViolation;
import kvstore.raft.trace.Simulator;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@LongTest
class RaftBugTest {
    private static final int MAX_SEEDS = 10_000;

    static Stream<RaftBug> bugs() {
        return RaftBug.all().stream();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void runFailsWithItsBugAndNotWithoutIt(RaftBug bug) throws IOException {
        Findings sound = new SeedSimulator().replay(bug.run());
        Findings buggy = bug.plant(SourceTree.find()).replay(bug.run());

        assertThat(sound.found()).isEmpty();
        assertThat(buggy.found())
                .hasValueSatisfying(
                        found -> assertThat(found.check()).as(found.text()).isEqualTo(bug.check()));
    }

    @Test
    void searchFindsEveryBug() throws IOException {
        List<String> missed = new ArrayList<>();
        LongSummaryStatistics seeds = new LongSummaryStatistics();

        for (RaftBug bug : RaftBug.all()) {
            Findings findings = bug.plant(SourceTree.find()).search(bug.profile(), 1, MAX_SEEDS, () -> true);
            seeds.accept(findings.runs());
            if (findings.found().isEmpty()) {
                missed.add(bug.name());
            }
        }

        System.out.println("bugs in Raft: %d of %d found by search, in %d seeds; at most %d for one"
                .formatted(seeds.getCount() - missed.size(), seeds.getCount(), seeds.getSum(), seeds.getMax()));
        assertThat(missed).as("not found in %d seeds", MAX_SEEDS).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"longer-log-wins, 681", "old-pre-votes-unanswered, 54"})
    void runOfHundredsOfStepsIsShrunkToAShortOneThatFailsAgain(String name, long seed) throws IOException {
        RaftBug bug =
                bugs().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        Simulator buggy = bug.plant(SourceTree.find());

        Findings findings = buggy.search(bug.profile(), seed, 1, () -> false);
        Findings again = buggy.replay(findings.trace().orElseThrow().run());

        assertThat(findings.found()).hasValueSatisfying(found -> {
            assertThat(found.stepsBefore()).isGreaterThan(190);
            assertThat(found.stepsAfter()).isLessThanOrEqualTo(20); // including the steps after the faults end
        });
        assertThat(again.found().map(FoundViolation::check)).contains(bug.check());
    }

    @Test
    void pageHasARowForEachBug() throws IOException {
        String page = SourceTree.find().read("docs/labs/raft.md").orElseThrow();

        List<String> rows = bugs().map(RaftBugTest::row).toList();
        assertThat(page.lines().filter(line -> line.startsWith("| `"))).containsExactlyElementsOf(rows);
        assertThat(page).contains(rows.size() + " mistakes");
    }

    private static String row(RaftBug bug) {
        return "| `" + bug.name() + "` | " + bug.what() + " | " + bug.rule() + " | " + bug.check() + " |";
    }
}
