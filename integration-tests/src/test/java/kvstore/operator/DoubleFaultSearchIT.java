package kvstore.operator;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.base.FileTree;
import kvstore.operator.DoubleFaultTrial.Scenario;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A random search over the {@linkplain Scenario scenarios} with two faulty nodes, on real nodes. */
@Tag("alone") // the trials check recovery times
@Timeout(7_200)
@LongTest
class DoubleFaultSearchIT {
    private final List<AssertionError> failures = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    @DisplayName("P17, P18, P20: a cluster survives two faults that leave a quorum, or one intact store")
    void clusterSurvivesTwoFaultsThatLeaveAQuorumOrOneIntactStore() throws Exception {
        boolean isTimed = Setting.MINUTES.text().isPresent();
        long seed = isTimed && Setting.SEED.text().isEmpty()
                ? ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE)
                : Setting.seed();
        Deadline end = Deadline.after(TimeUnit.MINUTES.toMillis(Setting.MINUTES.number(1)));
        do {
            for (Scenario scenario : scenarios()) {
                runTrial(scenario, seed++);
            }
        } while (isTimed && !end.hasPassed());
        assertAll(failures.stream().map(failure -> () -> {
            throw failure;
        }));
    }

    private static List<Scenario> scenarios() {
        List<String> known = Stream.of(Scenario.values()).map(Damage::word).toList();
        List<String> wanted = Setting.SCENARIO
                .text()
                .map(words -> List.of(words.split(",", -1)))
                .orElse(known);
        if (!known.containsAll(wanted)) {
            throw new IllegalArgumentException("the scenarios are " + known + ": scenario=" + wanted);
        }
        return Stream.of(Scenario.values())
                .filter(scenario -> wanted.contains(Damage.word(scenario)))
                .toList();
    }

    private void runTrial(Scenario scenario, long seed) throws IOException, InterruptedException {
        String trial = Damage.word(scenario) + " with seed " + seed;
        Path files = directory.resolve("faults-" + seed);
        try (TrialCluster cluster = new TrialCluster(files)) {
            try {
                new DoubleFaultTrial(cluster, new Random(new SplittableRandom(seed).nextLong())).run(scenario);
                System.out.println("passed " + trial);
            } catch (AssertionError | IOException | IllegalStateException e) {
                String message = "FAILED " + trial + ": " + e.getMessage() + "\n  " + cluster.story() + "\n  again: "
                        + command(scenario, seed);
                System.out.println(message);
                failures.add(new AssertionError(message, e));
            }
        }
        FileTree.delete(files);
    }

    private static TestCommand command(Scenario scenario, long seed) {
        TestCommand command = TestCommand.of(DoubleFaultSearchIT.class)
                .with(Setting.SEED, seed)
                .with(Setting.SCENARIO, Damage.word(scenario));
        Map<Setting, String> settings = new TreeMap<>(command.settings());
        settings.remove(Setting.MINUTES);
        return new TestCommand(command.module(), command.test(), settings);
    }
}
