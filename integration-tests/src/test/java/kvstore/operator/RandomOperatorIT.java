package kvstore.operator;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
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

    @Test
    @DisplayName("P17.1, P18, P19, P20: a cluster works, or reports the next step, after random operator commands")
    void aClusterSurvivesARandomOperator() throws Exception {
        Random random = new Random(Setting.seed());
        StepRunner play = new StepRunner(directory, totals);
        List<Integer> sizes = new ArrayList<>();
        for (int left = Setting.OPERATORS.number(OPERATORS); left > 0; left--) {
            if (sizes.isEmpty()) {
                IntStream.rangeClosed(LEAST_NODES, MAX_NODES).forEach(sizes::add);
                Collections.shuffle(sizes, random);
            }
            playRandom(sizes.remove(0), random, play);
        }
        System.out.println(totals);
    }

    private void playRandom(int size, Random random, StepRunner play) throws IOException, InterruptedException {
        List<Step> done = new ArrayList<>();
        StepLog story = new StepLog();
        try (Session session = new Session(play.newDirectory(), story, totals, new Random(Setting.seed()))) {
            RandomSteps steps = new RandomSteps(random);
            for (Step next = Step.of("start " + size); done.size() < STEPS; next = steps.next(session)) {
                done.add(next);
                session.perform(next);
            }
            if (session.nodes().awake().isEmpty()) { // only a running cluster shows whether its data is intact
                done.add(Step.of("start"));
                session.perform(Step.of("start"));
            }
        } catch (AssertionError e) {
            throw StepRunner.failure(e, new StepShrinker(play::fails, SHRINKING).shortest(done), story);
        }
    }
}
