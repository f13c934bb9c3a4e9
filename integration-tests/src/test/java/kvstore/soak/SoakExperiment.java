package kvstore.soak;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.fuzz.ParsersTest;
import kvstore.lab.CrashLaboratory;
import kvstore.lab.Experiment;
import kvstore.lab.Results;
import kvstore.lab.SamplingRates;
import kvstore.lab.Scenario;
import kvstore.realworld.RealWorld;
import kvstore.realworld.Totals;

/**
 * An experiment that a soak test runs in every round.
 *
 * @param name a short lower-case description
 */
record SoakExperiment(String name, Trial trial) {
    private static final int SECONDS_OF_A_PARSER = 60;

    /**
     * Returns all experiments, shortest first. Register new ones here.
     *
     * @param end the deadline at which an hour-long experiment stops early
     */
    static List<SoakExperiment> all(Instant end) {
        List<SoakExperiment> all = new ArrayList<>(List.of(
                test(
                        "random operations",
                        "integration.EngineModelIT",
                        Map.of("random operations", "random operations")),
                test(
                        "failing operations",
                        "integration.FaultIT",
                        Map.of(
                                "operations failed",
                                "failed changes of files",
                                "that read it",
                                "failed reads of files")),
                test("full disks", "integration.DiskFullIT", Map.of("pages of a", "disks full at a page")),
                test(
                        "kills on a simulated disk",
                        "integration.SimulatedCrashIT",
                        Map.of(
                                "kills", "simulated kills",
                                "power cuts after them", "simulated power cuts after a kill",
                                "states", "simulated power cuts with forces in the background",
                                "after a second power cut", "simulated second power cuts")),
                new SoakExperiment(
                        "histories",
                        new TestProcess(
                                "kvstore.threads.HistoryIT",
                                Map.of("kvstore.histories", "5000"),
                                Map.of("histories", "histories with one order"))),
                test("closing", "threads.CloseIT", Map.of("times beside", "closings beside threads")),
                test("interrupts", "threads.InterruptIT", Map.of("interrupts", "interrupts")),
                test("resources", "threads.ResourcesIT", Map.of("times; no", "openings with nothing left")),
                test("full heaps", "realworld.MemoryIT", Map.of("are there", "writes there after a full heap")),
                new SoakExperiment("kills of processes", RealWorld::kills),
                test(
                        "rules of a cluster",
                        "outages.ClusterRulesIT#whatClientsAreToldCanBeTrue",
                        Map.of("histories of a cluster", "histories of a cluster that can be true")),
                new SoakExperiment(
                        "locks of a cluster",
                        new TestProcess(
                                "kvstore.outages.LockRulesIT",
                                Map.of("soak.end", Long.toString(end.toEpochMilli())),
                                Map.of(
                                        "outages", "outages of nodes beside locks",
                                        "pauses of programs", "pauses of programs with locks",
                                        "cuts of programs", "cuts of programs with locks",
                                        "locks taken", "locks taken",
                                        "renewals", "renewals of locks"))),
                new SoakExperiment(
                        "random operator",
                        new TestProcess(
                                "kvstore.operator.RandomOperatorIT",
                                Map.of("kvstore.operators", "5"),
                                Map.of(
                                        "steps of an operator", "steps of a random operator",
                                        "kills of nodes", "kills of nodes beside an operator",
                                        "partitions", "partitions beside an operator",
                                        "pauses of nodes", "pauses of nodes beside an operator",
                                        "full disks", "full disks beside an operator"))),
                new SoakExperiment(
                        "outage after outage",
                        new TestProcess(
                                "kvstore.operator.OutageAfterOutageIT",
                                Map.of(),
                                Map.of(
                                        "kills of nodes", "kills of nodes in a row",
                                        "partitions", "partitions in a row",
                                        "pauses of nodes", "pauses of nodes in a row",
                                        "full disks", "full disks in a row"))),
                new SoakExperiment("power cuts", RealWorld::powerCuts),
                test(
                        "damage",
                        "integration.DamageIT",
                        Map.of("flips among them", "flipped bits", "detected", "corruptions detected and named")),
                new SoakExperiment("hostile bytes", SoakExperiment::hostileBytes),
                new SoakExperiment("simulated disk", SoakExperiment::simulatedDisk),
                new SoakExperiment(
                        "allocations",
                        new TestProcess(
                                "kvstore.threads.AllocationIT",
                                Map.of("kvstore.allocations", "1"),
                                Map.of("allocations failed", "failed allocations")))));
        for (StorageEngine engine : StorageEngine.all()) {
            for (Durability mode : List.of(Durability.OS, Durability.SYNC)) {
                all.add(new SoakExperiment(
                        "system calls of " + engine.name() + ", " + mode.name().toLowerCase(Locale.ROOT),
                        (seed, scratch) -> RealWorld.everySystemCall(engine, mode, seed, scratch)));
            }
        }
        return all;
    }

    /** One seeded run of an experiment. */
    @FunctionalInterface
    interface Trial {
        /**
         * Runs the experiment and returns its counts.
         *
         * @param seed the source of all randomness
         * @param scratch an empty directory
         * @throws AssertionError if the store violated a guarantee
         */
        Totals run(long seed, Path scratch) throws IOException;
    }

    private static SoakExperiment test(String name, String test, Map<String, String> counted) {
        return new SoakExperiment(name, new TestProcess("kvstore." + test, Map.of(), counted));
    }

    /**
     * Fuzzes each parser separately, because Jazzer fuzzes only one test per process. Findings are saved with the
     * sources.
     */
    private static Totals hostileBytes(long seed, Path scratch) throws IOException {
        List<String> parsers = Stream.of(ParsersTest.class.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(FuzzTest.class))
                .map(Method::getName)
                .sorted()
                .toList();
        Totals totals = new Totals();
        for (String parser : parsers) {
            Trial trial = new TestProcess(
                    ParsersTest.class.getName() + "#" + parser + "(byte[])",
                    "256m",
                    Map.of("JAZZER_FUZZ", "1"),
                    Map.of(
                            "jazzer.internal.arg.0", "libfuzzer",
                            "jazzer.internal.arg.1", "-max_total_time=" + SECONDS_OF_A_PARSER,
                            "jazzer.internal.arg.2", "-seed=" + seed % Integer.MAX_VALUE),
                    Map.of("runs in", "hostile bytes for a parser"));
            totals.add(trial.run(seed, Files.createDirectory(scratch.resolve(parser))));
        }
        return totals;
    }

    /** Every scenario of the laboratory on every engine. */
    private static Totals simulatedDisk(long seed, Path scratch) throws IOException {
        Totals totals = new Totals();
        for (StorageEngine engine : StorageEngine.all()) {
            CrashLaboratory laboratory =
                    new CrashLaboratory(Runtime.getRuntime().availableProcessors());
            for (Scenario scenario : Scenario.all()) {
                Results results = laboratory.explore(
                        Experiment.on(engine, scenario, seed), SamplingRates.DEFAULT, (moment, of, states) -> {});
                if (!results.violations().isEmpty()) {
                    throw new AssertionError(
                            results.describe(results.violations().get(0)));
                }
                totals.add("simulated crash states", results.totals().states())
                        .add("simulated disks opened", results.totals().disks())
                        .add("simulated crashes in a recovery", results.totals().inRecovery())
                        .add(
                                "simulated crashes after a recovery",
                                results.totals().afterRecovery());
            }
        }
        return totals;
    }
}
