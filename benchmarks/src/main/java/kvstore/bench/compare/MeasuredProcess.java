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

    /** Runs the benchmark and returns the session with its store still open. */
    static ContenderRun measure(Contender contender, LoadSettings load, Path directory) throws IOException {
        try (EngineEvents events = new EngineEvents();
                MemoryWatch memory = new MemoryWatch()) {
            ContenderRun.run(contender, load.warmUp(), directory, "warm-up", events)
                    .close();
            ContenderRun session = ContenderRun.run(contender, load, directory, "store", events);
            Measurements peaks = Measurements.empty();
            memory.addTo(peaks, "");
            List<WorkloadResult> phases = events.mark(session.phases());
            Files.writeString(directory.resolve(FOUND), Json.write(session.found(phases, Map.copyOf(peaks.metrics()))));
            session.model().save(directory.resolve(MODEL));
            Files.writeString(directory.resolve(STORE), session.directory().toString());
            return session;
        }
    }

    static void recover(Contender contender, LoadSettings load, Path directory) throws IOException {
        Path stored = Path.of(Files.readString(directory.resolve(STORE)));
        ReferenceModel model = ReferenceModel.load(load, directory.resolve(MODEL));
        byte[] key = new byte[Keys.BYTES];
        Keys.inOrder(0, key);
        long start = System.nanoTime();
        try (KeyValueStore store = contender.engine().open(stored, contender.options())) {
            store.get(key);
            double millis = (System.nanoTime() - start) / 1e6;
            Files.writeString(
                    directory.resolve(RECOVERED), Json.write(new RecoveryResult(millis, model.wrongEntries(store))));
        }
    }
}
