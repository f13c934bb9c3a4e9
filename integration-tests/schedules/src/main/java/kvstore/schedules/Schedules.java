package kvstore.schedules;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command that explores thread schedules, replays one, or proves that planted races are found. */
@Command(
        name = Schedules.COMMAND,
        sortOptions = false,
        description = "Runs the engines and the server under controlled thread schedules.")
public final class Schedules implements Callable<Integer> {
    static final String COMMAND = "integration-tests/schedules/run";

    /** The search for a planted race stops at its first failure, so this limit costs time only if it is missed. */
    private static final int MAX_SCHEDULES_PER_RACE = 100_000;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            description = "How many schedules to run (default: ${DEFAULT-VALUE}).")
    private int schedules = 2000;

    @Option(names = "--seed", paramLabel = "N", description = "The first of the consecutive seeds (default: random).")
    private long seed = new Random().nextInt(1 << 30);

    @Option(names = "--scenario", paramLabel = "NAME", description = "Only one of: ${COMPLETION-CANDIDATES}.")
    private @Nullable Scenario scenario;

    @Option(
            names = "--race",
            paramLabel = "NAME",
            completionCandidates = Race.Names.class,
            description = "Plants one race, and runs its scenario: ${COMPLETION-CANDIDATES}.")
    private @Nullable String raceName;

    @Option(names = "--self-test", description = "Afterwards, checks that every planted race is found and replayed.")
    private boolean selfTest;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    private Schedules() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Schedules())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (schedules < 1) {
            throw new CommandLine.ParameterException(
                    new CommandLine(new Schedules()), "--schedules must be at least 1");
        }
        Race race = raceName == null
                ? null
                : Race.named(raceName)
                        .orElseThrow(() -> new CommandLine.ParameterException(
                                new CommandLine(new Schedules()), "there is no race '" + raceName + "'"));
        Scenario only = scenario == null && race != null ? race.scenario() : scenario;
        FrayJvm jvm = FrayJvm.prepare();
        System.out.println("Running " + schedules + " schedule(s) from seed " + seed);
        Optional<FrayJvm.Failure> failure = jvm.explore(seed, schedules, only, race);
        if (failure.isPresent()) {
            System.out.println(failure.get().report());
            System.out.println("To replay: " + COMMAND + " --schedules 1 --seed "
                    + failure.get().seed() + (only == null ? "" : " --scenario " + only)
                    + (race == null ? "" : " --race " + race.name()));
            return 1;
        }
        System.out.println(schedules + " schedule(s) passed");
        int missed = 0;
        for (Race planted : selfTest ? Race.all() : List.<Race>of()) {
            missed += findsAndReplays(jvm, planted) ? 0 : 1;
        }
        if (missed > 0) {
            System.out.println("The self-test failed for " + missed + " race(s). To repeat: " + COMMAND
                    + " --schedules 1 --self-test --seed " + seed);
        }
        return missed == 0 ? 0 : 1;
    }

    private boolean findsAndReplays(FrayJvm jvm, Race race) throws IOException, InterruptedException {
        Optional<FrayJvm.Failure> found = jvm.explore(seed, MAX_SCHEDULES_PER_RACE, race.scenario(), race);
        if (found.isEmpty()) {
            System.out.println(race.name() + ": NOT FOUND in " + MAX_SCHEDULES_PER_RACE + " schedules");
            return false;
        }
        FrayJvm.Failure failure = found.get();
        if (!Pattern.compile(race.symptom()).matcher(failure.report()).find()) {
            System.out.println(
                    failure.report() + "\n" + race.name() + ": UNEXPECTED FAILURE with seed " + failure.seed());
            return false;
        }
        boolean replayed = jvm.explore(failure.seed(), 1, race.scenario(), race).isPresent();
        System.out.println(race.name() + ": found in schedule " + (failure.seed() - seed + 1)
                + (replayed ? ", and replayed" : ", but NOT REPLAYED"));
        return replayed;
    }
}
