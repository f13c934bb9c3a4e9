package kvstore.course.compare.engines;

import java.io.Closeable;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.base.FileTree;
import kvstore.bench.store.Subject;
import kvstore.bench.workload.ReferenceModel;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;
import kvstore.bench.workload.WorkloadRunner.Outcome;
import kvstore.directory.FileNames;
import kvstore.files.ObservedDisk;

/** A new store of one contender, on which workloads run in sequence, each after background work has finished. */
final class ContenderRun implements Closeable {
    /** Suffix of the phase name for the writer thread of {@code readwhilewriting}. */
    static final String WRITER = ".writer";

    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Contender contender;
    private final LoadSettings load;
    private final Path directory;
    private final LongSupplier clock;
    private final List<WorkloadResult> phases = new ArrayList<>();
    private final ReferenceModel model;
    private final long writtenBefore;
    private final ObservedDisk disk;
    private final long heapBefore;
    private final KeyValueStore store;
    private final long fsyncsBefore;
    private WorkloadRunner runner;
    private long putBytes;
    private long writes;

    /**
     * Opens the store.
     *
     * @param workloads one of the load's {@linkplain LoadSettings#stores stores}
     * @param clock times the operations, in nanoseconds
     */
    ContenderRun(Contender contender, LoadSettings load, List<Workload> workloads, Path parent, LongSupplier clock)
            throws IOException {
        StoreOptions options = workloads.contains(Workload.FILLSYNC)
                ? contender.options().withDurability(Durability.SYNC)
                : contender.options();
        this.contender = contender;
        this.load = load;
        this.directory = parent.resolve(workloads.getFirst().id());
        this.clock = clock;
        this.model = new ReferenceModel(load.plan(), load.inserted(workloads));
        this.writtenBefore = WrittenBytes.now();
        this.disk = new ObservedDisk(options.disk());
        this.heapBefore = LiveHeap.bytes();
        this.store = contender.engine().open(directory, options.withDisk(disk));
        this.fsyncsBefore = disk.counts().fsyncs();
        route(store);
    }

    /** Sends the operations of the following workloads through a wrapper of the store. */
    void route(KeyValueStore wrapper) {
        runner = WorkloadRunner.checked(Subject.of(wrapper), load.plan(), load.keys(), model, clock);
    }

    void run(Workload workload) throws IOException {
        Map<String, Long> before = stats();
        long collectorBefore = collectorMillis();
        double begunAtMillis = WorkloadResult.clockMillis();
        List<Outcome> parts = runner.runParts(workload, load.limit(workload));
        double wallMillis = WorkloadResult.clockMillis() - begunAtMillis;
        for (int part = 0; part < parts.size(); part++) {
            Outcome outcome = parts.get(part);
            putBytes += outcome.putBytes();
            writes += outcome.writes();
            if (load.workloads().contains(workload)) { // otherwise it only fills the store
                phases.add(new WorkloadResult(
                        workload.id() + (part == 0 ? "" : WRITER),
                        outcome.operations(),
                        begunAtMillis,
                        wallMillis,
                        outcome.perSecond(),
                        outcome.allocated(),
                        WorkloadResult.percentiles(outcome.nanos()),
                        WorkloadResult.encoded(outcome.nanos()),
                        outcome.sliceMillis(),
                        outcome.timeline(),
                        List.of(),
                        before,
                        stats(),
                        collectorMillis() - collectorBefore,
                        outcome.putBytes(),
                        outcome.wrong()));
            }
        }
        rest(store);
    }

    private static long collectorMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** Waits until the engine reports no pending flushes or compactions, or until a timeout. */
    static void rest(KeyValueStore store) throws IOException {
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

    Map<String, Long> stats() {
        return new TreeMap<>(Subject.of(store).stats());
    }

    /** Returns the results of the given workloads, and the statistics of the open store. */
    ProcessResults found(List<WorkloadResult> marked, Map<String, Double> memory) throws IOException {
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
                WrittenBytes.between(writtenBefore, WrittenBytes.now()),
                Math.max(0, LiveHeap.bytes() - heapBefore),
                writes,
                disk.counts().fsyncs() - fsyncsBefore,
                disk.counts().bytesWritten(),
                preallocatedBytes());
    }

    private long preallocatedBytes() {
        long logFileBytes = directory.resolve(FileNames.LOG).toFile().length();
        return Math.max(0, logFileBytes - store.stats().value("log_size").orElse(logFileBytes));
    }

    /**
     * Copies the store's files as a kill would leave them, and returns the directory of the copy. The log's preallocated
     * zeros are cut off: their number depends on timing, and searching them would dominate the recovery of a small store.
     */
    Path copyCrashImage(String name) throws IOException {
        Path image = directory.resolveSibling(name);
        disk.copyCrashImage(directory, image);
        if (preallocatedBytes() > 0) {
            try (FileChannel log = FileChannel.open(image.resolve(FileNames.LOG), StandardOpenOption.WRITE)) {
                log.truncate(store.stats().value("log_size").orElseThrow());
            }
        }
        return image;
    }

    /** Closes the store, recovers its crash image, and checks every entry. A remote store is only reconnected. */
    RecoveryResult recover(double tablesPerGet) throws IOException {
        Path image = contender.isFoundByName() ? copyCrashImage("killed") : directory;
        close();
        long start = clock.getAsLong();
        try (KeyValueStore recovered = contender.engine().open(image, contender.options())) {
            recovered.get(model.keyOf(0));
            double millis = (clock.getAsLong() - start) / 1e6;
            return new RecoveryResult(millis, model.wrongEntries(Subject.of(recovered)), millis, tablesPerGet);
        }
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
