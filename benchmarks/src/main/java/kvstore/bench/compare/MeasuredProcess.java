package kvstore.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kvstore.KeyValueStore;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.MemoryWatch;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Keys;
import kvstore.explain.Action;
import kvstore.explain.Step;
import kvstore.explain.Trace;

/**
 * The child process that measures one contender in one run. It warms up the JIT with a smaller load, runs the
 * benchmark, writes the results to a file, and halts with the store open to simulate a kill. A second process then
 * measures recovery.
 */
public final class MeasuredProcess {
    static final String FOUND = "found.json";
    static final String RECOVERED = "recovered.json";
    private static final String STORE = "store.path";
    private static final String MODEL = "model";
    private static final String IMAGE = "crash-image";
    private static final int TRACED_GETS = 200;

    private MeasuredProcess() {}

    /**
     * Entry point of the child process.
     *
     * @param arguments {@code measure} or {@code recover}, a directory, the number of load arguments, the load, and the
     *     contender
     */
    public static void main(String[] arguments) throws IOException {
        Thread orphaned = new Thread(ChildJvm::haltWithParent, "kv-parent");
        orphaned.setDaemon(true);
        orphaned.start();
        Path directory = Path.of(arguments[1]);
        List<String> rest = Arrays.asList(arguments).subList(2, arguments.length);
        int loadEnds = 1 + Integer.parseInt(rest.get(0));
        LoadSettings load = LoadSettings.fromArguments(rest.subList(1, loadEnds));
        Contender contender = Contender.fromArguments(rest.subList(loadEnds, rest.size()));
        if (arguments[0].equals("recover")) {
            recover(contender, load, directory);
        } else {
            measure(contender, load, directory);
            Runtime.getRuntime().halt(0);
        }
    }

    /** Returns the directory with the stores and results of one size. */
    static Path directoryOf(int size, LoadSettings load, Path directory) {
        return size == load.entries() ? directory : directory.resolve("size-" + size);
    }

    /** Runs the benchmark at each size, and returns the session of the largest with its store still open. */
    static ContenderRun measure(Contender contender, LoadSettings load, Path directory) throws IOException {
        try (EngineEvents events = new EngineEvents();
                MemoryWatch memory = new MemoryWatch()) {
            measure(contender, load.warmUp(), directory.resolve("warm-up"), events, memory)
                    .close();
            for (int size : load.smallerSizes()) {
                measure(contender, load.at(size), directoryOf(size, load, directory), events, memory)
                        .close();
            }
            return measure(contender, load, directory, events, memory);
        }
    }

    private static ContenderRun measure(
            Contender contender, LoadSettings load, Path directory, EngineEvents events, MemoryWatch memory)
            throws IOException {
        ContenderRun session = ContenderRun.run(contender, load, Files.createDirectories(directory), "store", events);
        Measurements peaks = Measurements.empty();
        memory.addTo(peaks, "");
        ProcessResults found = session.found(events.mark(session.phases()), Map.copyOf(peaks.metrics()));
        if (load.hasSeveralSizes()) {
            session.copyCrashImage(directory.resolve(IMAGE));
        }
        Files.writeString(directory.resolve(FOUND), Json.write(found));
        session.model().save(directory.resolve(MODEL));
        Files.writeString(directory.resolve(STORE), session.directory().toString());
        return session;
    }

    /**
     * Recovers the store that was left open, and then the crash image of each size. Class loading dominates the first
     * recovery, so only the later ones can show a trend.
     */
    static void recover(Contender contender, LoadSettings load, Path directory) throws IOException {
        RecoveryResult killed =
                recoverAndCheck(contender, load, directory, Path.of(Files.readString(directory.resolve(STORE))));
        if (load.hasSeveralSizes()) {
            long start = System.nanoTime();
            try (KeyValueStore store = contender.engine().open(directory.resolve(IMAGE), contender.options())) {
                killed = killed.withWarmMillis(millisToFirstGet(store, start));
            }
        }
        Files.writeString(directory.resolve(RECOVERED), Json.write(killed));
        for (int size : load.smallerSizes()) {
            Path own = directoryOf(size, load, directory);
            RecoveryResult copied = recoverAndCheck(contender, load.at(size), own, own.resolve(IMAGE));
            Files.writeString(own.resolve(RECOVERED), Json.write(copied.withWarmMillis(copied.millis())));
        }
    }

    private static RecoveryResult recoverAndCheck(Contender contender, LoadSettings load, Path directory, Path stored)
            throws IOException {
        ReferenceModel model = ReferenceModel.load(load, directory.resolve(MODEL));
        long start = System.nanoTime();
        try (KeyValueStore store = contender.engine().open(stored, contender.options())) {
            double millis = millisToFirstGet(store, start);
            double tablesPerGet = tablesPerGet(store, load.entries(), model);
            return new RecoveryResult(millis, model.wrongEntries(store), -1, tablesPerGet);
        }
    }

    private static double millisToFirstGet(KeyValueStore store, long startNanos) throws IOException {
        byte[] key = new byte[Keys.BYTES];
        Keys.inOrder(0, key);
        store.get(key);
        return (System.nanoTime() - startNanos) / 1e6;
    }

    /** Traces a sample of gets. In the measuring process, tracing would change how the JIT compiles the read path. */
    private static double tablesPerGet(KeyValueStore store, int entries, ReferenceModel model) throws IOException {
        Operation get = new Operation(0);
        long tables = 0;
        for (long i = 0; i < TRACED_GETS; i++) {
            model.get(get, (int) (i * entries / TRACED_GETS), true);
            Trace trace = new Trace();
            store.get(get.key, trace);
            for (Step step : trace.explanation().steps()) {
                if (step.action() == Action.ALL) {
                    return -1;
                }
                tables += step.action() == Action.BLOCK ? 1 : 0;
            }
        }
        return (double) tables / TRACED_GETS;
    }
}
