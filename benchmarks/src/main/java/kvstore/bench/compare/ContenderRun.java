package kvstore.bench.compare;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.bench.workload.Threads;
import kvstore.bench.workload.Workload;
import kvstore.directory.FileNames;
import kvstore.io.FileTree;
import kvstore.watch.StoreListener;
import org.HdrHistogram.Histogram;

/**
 * Runs all workloads of a load on one contender. {@code fillseq} and {@code fillsync} each use their own store. The
 * other workloads run in sequence on the store filled by {@code fillrandom}, each after background work has finished.
 * The last store is left open.
 */
final class ContenderRun implements AutoCloseable {
    /** Suffix of the phase name for the writer thread of {@code readwhilewriting}. */
    static final String WRITER = ".writer";

    private static final int MAX_SCANS = 10;
    private static final int SCANNED_ENTRIES = 2_000_000;
    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final double INSERTED_SHARE = 0.1;
    private static final int MORE_INSERTED = 1_000;

    private final LoadSettings load;
    private final Path directory;
    private final LongSupplier clock;
    private final List<WorkloadResult> phases = new ArrayList<>();
    private final ReferenceModel model;
    private final KeyValueStore store;
    private final long writtenBefore;
    private final ObservedDisk disk;
    private final long heapBefore;
    private final long fsyncsBefore;
    private long putBytes;
    private long writes;

    private ContenderRun(
            Contender contender,
            LoadSettings load,
            Path directory,
            StoreOptions options,
            int inserted,
            LongSupplier clock)
            throws IOException {
        this.load = load;
        this.directory = directory;
        this.clock = clock;
        this.model = new ReferenceModel(load, inserted);
        this.writtenBefore = WrittenBytes.now();
        this.disk = new ObservedDisk(options.disk());
        this.heapBefore = LiveHeap.bytes();
        this.store = contender.engine().open(directory, options.withDisk(disk));
        this.fsyncsBefore = disk.fsyncs();
    }

    /**
     * Runs all workloads.
     *
     * @param name the prefix of the stores' directory names
     * @param listener receives the stores' background events
     */
    static ContenderRun run(Contender contender, LoadSettings load, Path parent, String name, StoreListener listener)
            throws IOException {
        return run(contender, load, parent, name, listener, System::nanoTime);
    }

    /** @param clock times the operations, in nanoseconds */
    static ContenderRun run(
            Contender contender,
            LoadSettings load,
            Path parent,
            String name,
            StoreListener listener,
            LongSupplier clock)
            throws IOException {
        StoreOptions configured = contender.options().withListener(listener);
        ContenderRun last = null;
        List<WorkloadResult> phases = new ArrayList<>();
        for (List<Workload> ofOneStore : storesOf(load)) {
            if (last != null) {
                last.close();
                last = null; // the closed store must not count in the next one's heap baseline
            }
            Workload first = ofOneStore.get(0);
            boolean sync = first == Workload.FILLSYNC;
            StoreOptions options = sync ? configured.withDurability(Durability.SYNC) : configured;
            last = new ContenderRun(
                    contender,
                    load,
                    parent.resolve(name + "-" + first.id()),
                    options,
                    inserted(load, ofOneStore),
                    clock);
            for (Workload workload : ofOneStore) {
                last.run(workload);
            }
            phases.addAll(last.phases);
        }
        if (last == null) {
            throw new IllegalArgumentException("nothing to do: workloads=" + load.workloads());
        }
        last.phases.clear();
        last.phases.addAll(phases);
        return last;
    }

    /** Returns whether the workload was requested, rather than added only to fill the store. */
    private boolean isTold(Workload workload) {
        return load.workloads().contains(workload);
    }

    private static List<List<Workload>> storesOf(LoadSettings load) {
        List<List<Workload>> stores = new ArrayList<>();
        for (Workload own : List.of(Workload.FILLSEQ, Workload.FILLSYNC)) {
            if (load.workloads().contains(own)) {
                stores.add(List.of(own));
            }
        }
        List<Workload> onFilled = new ArrayList<>(
                load.workloads().stream().filter(Workload::needsFilledStore).toList());
        if (!onFilled.isEmpty()) {
            onFilled.remove(Workload.FILLRANDOM);
            onFilled.add(0, Workload.FILLRANDOM);
            stores.add(onFilled);
        }
        return stores;
    }

    private static int inserted(LoadSettings load, List<Workload> workloads) {
        long inserting = workloads.stream()
                .filter(workload -> workload == Workload.YCSB_D || workload == Workload.YCSB_E)
                .count();
        return (int) (inserting * (load.entries() * INSERTED_SHARE + MORE_INSERTED));
    }

    private void run(Workload workload) throws IOException {
        if (workload == Workload.READSEQ) {
            readSequentially();
        } else {
            runScripts(workload);
        }
        rest();
    }

    private void runScripts(Workload workload) throws IOException {
        Observation seen = new Observation();
        List<Callable<ThreadRun>> laps = new ArrayList<>();
        AtomicBoolean read = new AtomicBoolean();
        for (int thread = 0; thread < load.threads(); thread++) {
            int own = thread;
            int count = model.turns(load.operations(workload), own);
            laps.add(() -> {
                OperationGenerator.Writer script = OperationGenerator.of(workload, load, model, own);
                return load.isTimeBound(workload)
                        ? lap(seen).runUntil(seen::isTimeUp, script)
                        : lap(seen).run(count, script);
            });
        }
        if (workload == Workload.READWHILEWRITING) {
            List<Callable<ThreadRun>> readers = List.copyOf(laps);
            laps.clear();
            readers.forEach(reader -> laps.add(() -> {
                try {
                    return reader.call();
                } finally {
                    read.set(true);
                }
            }));
            laps.add(() -> lap(seen).runUntil(read::get, OperationGenerator.of(workload, load, model, load.threads())));
        }
        List<ThreadRun> done = Threads.together(laps);
        if (isTold(workload)) {
            phases.add(seen.phase(workload.id(), done.subList(0, load.threads())));
            if (workload == Workload.READWHILEWRITING) {
                phases.add(seen.phase(workload.id() + WRITER, done.subList(load.threads(), done.size())));
            }
        }
        putBytes += done.stream().mapToLong(lap -> lap.putBytes).sum();
        writes += done.stream().mapToLong(lap -> lap.writes).sum();
    }

    private ThreadRun lap(Observation seen) {
        return new ThreadRun(store, model, load.valueBytes(), clock, seen.began);
    }

    /** Scans the whole store, repeatedly if it is small. An additional, untimed scan checks the contents. */
    private void readSequentially() throws IOException {
        Observation seen = new Observation();
        ThreadRun lap = lap(seen);
        long live = model.liveEntries();
        long planned = Math.max(1, Math.min(MAX_SCANS, SCANNED_ENTRIES / Math.max(1, Math.max(live, load.entries()))));
        long bytes = 0;
        long passes = 0;
        do {
            bytes += lap.walk();
            passes++;
        } while (load.isTimeBound(Workload.READSEQ) ? !seen.isTimeUp() : passes < planned);
        lap.wrong = model.wrongEntries(store) + (bytes == passes * model.liveBytes() ? 0 : 1);
        if (isTold(Workload.READSEQ)) {
            phases.add(seen.phase(Workload.READSEQ.id(), List.of(lap)));
        }
    }

    /** Waits until the engine reports no pending flushes or compactions, or until a timeout. */
    private void rest() throws IOException {
        long began = System.nanoTime();
        try {
            while (store.stats().value("background_work").orElse(0) != 0
                    && System.nanoTime() - began < LONGEST_REST_NANOS) {
                Thread.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    List<WorkloadResult> phases() {
        return List.copyOf(phases);
    }

    ReferenceModel model() {
        return model;
    }

    KeyValueStore store() {
        return store;
    }

    Path directory() {
        return directory;
    }

    /** Returns the results of all workloads and the statistics of the open store. */
    ProcessResults found(List<WorkloadResult> marked, Map<String, Double> memory) throws IOException {
        long written = WrittenBytes.between(writtenBefore, WrittenBytes.now());
        long fsyncs = disk.fsyncs() - fsyncsBefore;
        long preallocated = preallocatedBytes();
        return new ProcessResults(
                marked,
                ContenderRun.class.desiredAssertionStatus(),
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .filter(flag -> !LiveHeap.JVM_FLAGS.contains(flag) && !flag.startsWith(Comparison.TMPDIR_FLAG))
                        .toList(),
                memory,
                stats(),
                FileTree.bytes(directory),
                model.liveBytes(),
                putBytes,
                written,
                Math.max(0, LiveHeap.bytes() - heapBefore),
                writes,
                fsyncs,
                disk.appendedBytes(),
                preallocated);
    }

    private long preallocatedBytes() {
        long logFileBytes = directory.resolve(FileNames.LOG).toFile().length();
        return Math.max(0, logFileBytes - store.stats().value("log_size").orElse(logFileBytes));
    }

    /** Copies the store's files as a kill would leave them. */
    void copyCrashImage(Path image) throws IOException {
        disk.copyCrashImage(directory, image);
    }

    private Map<String, Long> stats() {
        return store.stats().all().stream()
                .collect(Collectors.toMap(
                        StoreStats.Stat::name, StoreStats.Stat::value, (a, b) -> b, java.util.TreeMap::new));
    }

    @Override
    public void close() throws IOException {
        store.close();
    }

    /** Statistics captured at the start of a workload, for comparison with those at its end. */
    private final class Observation {
        private final Map<String, Long> before = stats();
        private final long collectorBefore = collectorMillis();
        private final double begunAtMillis = WorkloadResult.clockMillis();
        private final long began = clock.getAsLong();

        boolean isTimeUp() {
            return clock.getAsLong() - began >= load.readNanos();
        }

        WorkloadResult phase(String metric, List<ThreadRun> laps) {
            double endedAtMillis = WorkloadResult.clockMillis();
            Histogram nanos = laps.get(0).nanos;
            Timeline timeline = laps.get(0).timeline;
            for (ThreadRun other : laps.subList(1, laps.size())) {
                nanos.add(other.nanos);
                timeline.add(other.timeline);
            }
            long operations = laps.stream().mapToLong(lap -> lap.operations).sum();
            return new WorkloadResult(
                    metric,
                    operations,
                    begunAtMillis,
                    endedAtMillis - begunAtMillis,
                    operations * 1e9 / Math.max(1, timeline.busyNanos()),
                    (double) laps.stream().mapToLong(lap -> lap.allocatedBytes).sum() / Math.max(1, operations),
                    WorkloadResult.percentiles(nanos),
                    WorkloadResult.encoded(nanos),
                    timeline.sliceMillis(),
                    timeline.perSecond(),
                    List.of(),
                    before,
                    stats(),
                    collectorMillis() - collectorBefore,
                    laps.stream().mapToLong(lap -> lap.putBytes).sum(),
                    laps.stream().mapToLong(lap -> lap.wrong).sum());
        }

        private long collectorMillis() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                    .sum();
        }
    }
}
