package kvstore.schedules;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import kotlin.Unit;
import kvstore.KeyValueStore;
import kvstore.threads.PlantedRace;
import org.jspecify.annotations.Nullable;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.observers.TimelineCoverageType;
import org.pastalab.fray.core.scheduler.Scheduler;

/**
 * The main class of the instrumented JVM. Runs one {@link Trial} per seed, and prints a line for each that passes. After
 * an exception in any thread or a deadlock, Fray prints the stack traces and exits with status 1.
 */
public final class Explorer {
    static final String PASSED = "passed";

    /** Stops a thread that loops without a scheduling point. */
    private static final long TIMEOUT_SECONDS = 120;

    private Explorer() {}

    /**
     * Runs the schedules of consecutive seeds.
     *
     * @param arguments the first seed, the number of schedules, the scenario and a {@link PlantedRace}; the last two may
     *     be empty
     */
    public static void main(String[] arguments) throws Exception {
        long first = Long.parseLong(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        List<Scenario> scenarios =
                arguments[2].isEmpty() ? List.of(Scenario.values()) : List.of(Scenario.valueOf(arguments[2]));
        UnaryOperator<KeyValueStore> wrapper =
                arguments[3].isEmpty() ? UnaryOperator.identity() : PlantedRace.valueOf(arguments[3]);
        for (int i = 0; i < count && !System.out.checkError(); i++) { // an error means that the parent has exited
            long seed = first + i;
            Scenario scenario = scenarios.get(Math.floorMod(seed, scenarios.size()));
            run(scenario, seed, wrapper);
            if (i == 0) { // lazy initialization may have added steps, which a replay must not depend on
                run(scenario, seed, wrapper);
            }
            System.out.println(PASSED);
        }
    }

    private static void run(Scenario scenario, long seed, UnaryOperator<KeyValueStore> wrapper) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        PausingScheduler scheduler = new PausingScheduler(random.split());
        StaticState.reset(random.nextLong());
        Trial trial = new Trial(scenario, random, scheduler, wrapper);
        LambdaExecutor executor = new LambdaExecutor(() -> {
            trial.run();
            return Unit.INSTANCE;
        });
        FutureTask<@Nullable Throwable> schedule = new FutureTask<>(runner(executor, scheduler)::run);
        Thread thread = new Thread(schedule, "schedule");
        thread.setDaemon(true);
        thread.start();
        Throwable failure = schedule.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (failure != null) {
            throw new AssertionError(failure);
        }
        trial.check();
    }

    private static TestRunner runner(LambdaExecutor executor, Scheduler scheduler) {
        return new TestRunner(new Configuration(
                new ExecutionInfo(executor, false, false, -1), // Fray's step limit would hide a livelock
                Path.of(System.getProperty("java.io.tmpdir")),
                1, // iterations
                Integer.MAX_VALUE, // timeout
                scheduler,
                scheduler::getRand,
                false, // record the full schedule
                false, // continue after a failure
                false, // keep the JVM after a failure
                true, // replay mode: one iteration, without a recording or a progress display
                false, // disable Fray
                false, // dummy run
                NetworkDelegateType.NONE,
                SystemTimeDelegateType.MOCK,
                1, // virtual nanoseconds per step; the scheduler advances the time
                false, // ignore timed waits
                false, // treat sleep as yield
                false, // reset the class loader
                false, // redirect the output
                false, // abort threads that outlive the trial
                false, // hash stack traces
                TimelineCoverageType.NONE));
    }
}
