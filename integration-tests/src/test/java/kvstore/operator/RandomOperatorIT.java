package kvstore.operator;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import kvstore.base.FileTree;
import kvstore.realworld.Totals;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random operator commands and accidents on a cluster under client load. */
@Timeout(7_200)
@LongTest
class RandomOperatorIT {
    private static final String TYPICAL_DAY =
            "start 3; kill leader; restart; replace 1 (killed after 500 ms); replace 1";

    private static final int LEAST_NODES = 2;
    private static final int MAX_NODES = 6;
    private static final int STEPS = 15;
    private static final int OPERATORS = 4;

    /** The time allowed for shrinking a failing sequence; zero except in the soak test. */
    private static final Duration SHRINKING = Duration.ofMinutes(Sample.isEverything() ? 5 : 0);

    @TempDir
    private Path directory;

    private final Totals totals = new Totals();

    /** Returns the command that replays a sequence; the caller appends the steps. */
    static TestCommand command() {
        return TestCommand.of(RandomOperatorIT.class).method("aClusterSurvivesItsOperator");
    }

    @Test
    @DisplayName(
            "P17.1, P18, P19, P20: a cluster works, or reports the next step, after any sequence of operator commands")
    void aClusterSurvivesItsOperator() throws Exception {
        new StepRunner(directory, totals).of(Step.parse(Setting.STEPS.text().orElse(TYPICAL_DAY)));
    }

    @ParameterizedTest
    @DisplayName("P17.1, P18, P19, P20: a cluster works, or reports the next step, in the regression scenarios")
    @ValueSource(
            strings = {
                "start 4; balance; replace 2; lose 4",
                "start 3; add; balance; remove 3; replace 4; move-leader; remove 4; remove 1; kill 2",
                "start 2; add; lose 2; full-disk 1; restart 1; stop; restart 3; restart 1",
                "start 2; remove 1; new-address 2; restart"
            })
    void clusterSurvivesPastFailures(String steps) throws Exception {
        new StepRunner(directory, totals).of(Step.parse(steps), Session::expectSuccess);
    }

    @ParameterizedTest
    @DisplayName("P17, P19, P20: no data is lost when nodes are exchanged, also with a corrupt replica")
    @ValueSource(
            strings = {
                "start 4; balance; exchange 2 3 4; audit",
                "start 3; move-leader 1; damage 1 table flip 0; exchange 2; exchange 3; audit"
            })
    void exchangingNodesLosesNoData(String steps) throws Exception {
        new StepRunner(directory, totals).of(Step.parse(steps));
    }

    @Test
    @DisplayName("P17.1, P18, P19, P20: a cluster works, or reports the next step, after random operator commands")
    void aClusterSurvivesARandomOperator() throws Exception {
        boolean isTimed = Setting.MINUTES.text().isPresent();
        Deadline end = Deadline.after(TimeUnit.MINUTES.toMillis(Setting.MINUTES.number(1)));
        int clusters = Setting.OPERATORS.number(OPERATORS);
        long firstSeed = isTimed && Setting.SEED.text().isEmpty()
                ? ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE)
                : Setting.seed();
        List<Throwable> failures = new ArrayList<>();
        for (int i = 0; isTimed ? !end.hasPassed() : i < clusters && failures.isEmpty(); i++) {
            try {
                playRandom(firstSeed + i);
            } catch (AssertionError | IOException | RuntimeException e) { // a timed run reports all failures
                System.out.println("FAILED with seed " + (firstSeed + i) + ": " + e);
                failures.add(e);
            }
            totals.add("clusters", 1);
        }
        System.out.println(totals);
        assertAll(failures.stream().map(failure -> () -> {
            throw failure;
        }));
    }

    /** Consecutive seeds cycle through the cluster sizes. */
    private void playRandom(long seed) throws IOException, InterruptedException {
        StepRunner play = new StepRunner(directory, totals);
        Path cluster = play.newDirectory();
        List<Step> done = new ArrayList<>();
        StepLog story = new StepLog();
        try (Session session = new Session(cluster, story, totals, new Random(Setting.seed()))) {
            RandomSteps steps = new RandomSteps(new Random(new SplittableRandom(seed).nextLong()));
            int size = LEAST_NODES + Math.floorMod(seed, MAX_NODES - LEAST_NODES + 1);
            for (Optional<Step> next = Optional.of(Step.of("start " + size));
                    next.isPresent() && done.size() < STEPS;
                    next = steps.next(session)) {
                done.add(next.get());
                session.perform(next.get());
            }
            for (Step last : Step.parse(session.cluster().hosts().awake().isEmpty() ? "start; audit" : "audit")) {
                done.add(last);
                session.perform(last);
            }
        } catch (AssertionError e) {
            throw StepRunner.failure(e, new StepShrinker(play::fails, SHRINKING).shortest(done), story);
        }
        System.out.println("seed " + seed + " passed: " + done);
        FileTree.delete(cluster);
    }
}
