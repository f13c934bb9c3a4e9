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
import java.util.stream.Collectors;
import kvstore.base.FileTree;
import kvstore.realworld.Totals;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A random search over the {@linkplain Combination combinations} of a disk fault and an activity, on real nodes. */
@Tag("alone") // the trials check recovery times
@Timeout(7_200)
@LongTest
class DiskFaultSearchIT {
    /** By default no trial starts later, so that the test takes less than four minutes. */
    private static final int DEFAULT_MILLIS = 165_000;

    private final boolean isTimed = Setting.MINUTES.text().isPresent();
    private final boolean isPinned = Setting.COMBINATION.text().isPresent();
    private final Totals values = new Totals();
    private final Totals metBy = new Totals();
    private final Map<String, Integer> combinations = new TreeMap<>();
    private final List<AssertionError> failures = new ArrayList<>();

    @TempDir
    private Path directory;

    private @Nullable TrialCluster cluster;
    private int clusters;

    @Test
    @DisplayName("P17, P18, P20: a cluster survives and reports a disk fault during any activity")
    void clusterSurvivesAndReportsADiskFaultDuringAnyActivity() throws Exception {
        long seed = isTimed && Setting.SEED.text().isEmpty()
                ? ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE)
                : Setting.seed();
        CombinationDraw draw = new CombinationDraw(
                Setting.COMBINATION.text().map(Combination::matching).orElseGet(Combination::all), randomOf(seed));
        Deadline end = Deadline.after(isTimed ? TimeUnit.MINUTES.toMillis(Setting.MINUTES.number(1)) : DEFAULT_MILLIS);

        do {
            for (Combination combination : draw.nextBatch()) {
                if (!end.hasPassed()) {
                    runTrial(combination, seed++);
                }
            }
        } while (isTimed && !end.hasPassed());

        printCounts();
        assertAll(failures.stream().map(failure -> () -> {
            throw failure;
        }));
    }

    /** The first values of {@link Random} are similar for consecutive seeds. */
    private static Random randomOf(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    private void runTrial(Combination combination, long seed) throws IOException, InterruptedException {
        long started = System.nanoTime();
        combination.values().forEach(value -> values.add(Damage.word(value), 1));
        combinations.merge(combination.toString(), 1, Integer::sum);
        TrialCluster used = clusterFor(combination);
        try {
            String met = new FaultTrial(used, combination, randomOf(seed), isTimed || isPinned).run();
            metBy.add(met, 1);
            System.out.println("passed " + combination + " with seed " + seed + " in "
                    + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - started) + " s; the fault was met by " + met);
        } catch (AssertionError | IOException | IllegalStateException e) {
            String headline = "FAILED " + combination + " with seed " + seed + ": " + e.getMessage();
            String message = headline + "\n  " + used.story() + "\n  again: " + command(combination, seed);
            System.out.println(message);
            failures.add(new AssertionError(message, e));
            closeCluster();
        }
    }

    private TrialCluster clusterFor(Combination combination) throws IOException, InterruptedException {
        if (cluster == null || !cluster.fits(combination)) {
            closeCluster();
            cluster = new TrialCluster(directoryOf(++clusters));
        }
        return cluster;
    }

    private Path directoryOf(int number) {
        return directory.resolve("faults-" + number);
    }

    @AfterEach
    void closeCluster() throws IOException {
        if (cluster != null) {
            cluster.close();
            cluster = null;
            FileTree.delete(directoryOf(clusters));
        }
    }

    private static TestCommand command(Combination combination, long seed) {
        TestCommand command =
                TestCommand.of(DiskFaultSearchIT.class).with(Setting.SEED, seed).with(Setting.COMBINATION, combination);
        Map<Setting, String> settings = new TreeMap<>(command.settings());
        settings.remove(Setting.MINUTES);
        return new TestCommand(command.module(), command.test(), settings);
    }

    private void printCounts() {
        int trials = combinations.values().stream().mapToInt(Integer::intValue).sum();
        System.out.println(trials + " trials on " + clusters + " clusters, of which " + failures.size() + " failed; "
                + combinations.size() + " of " + Combination.all().size() + " combinations");
        for (List<Enum<?>> dimension : Combination.DIMENSIONS) {
            System.out.println(dimension.stream()
                    .map(Damage::word)
                    .map(word -> values.of(word) + " " + word)
                    .collect(Collectors.joining(", ", "  ", "")));
        }
        System.out.println("  in the trials that passed, the fault was met by: " + metBy);
        combinations.forEach((combination, count) -> System.out.println("  " + count + " " + combination));
    }
}
