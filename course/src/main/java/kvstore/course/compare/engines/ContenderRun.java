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
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.base.FileTree;
import kvstore.bench.report.Sample;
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

    /** The statistic that is above 0 while a flush or compaction is pending. */
    static final String BACKGROUND_WORK = "background_work";

    private static final int COLD_GETS = 15;
    private static final int MAX_WARMED_KEYS = 1_000_000;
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
    private final Subject store;
    private final long calledBefore;
    private final long fsyncsBefore;
    private WorkloadRunner runner;
    private long putBytes;
    private long writes;
    private long heapAfterReads;
    private boolean isWarm;
    private boolean isClosed;

    /**
     * Opens the store.
     *
     * @param workloads one of the load's {@linkplain LoadSettings#stores stores}
     */
    ContenderRun(Setup setup, List<Workload> workloads, Path parent) throws IOException {
        this.contender = setup.contender();
        this.load = setup.load();
        StoreOptions options = workloads.contains(Workload.FILLSYNC)
                ? contender.options().withDurability(Durability.SYNC)
                : contender.options();
        this.directory = parent.resolve(workloads.getFirst().id());
        this.clock = setup.clock();
        this.model = setup.model(workloads);
        this.writtenBefore = WrittenBytes.PAGES.now();
        this.disk = new ObservedDisk(options.disk());
        this.heapBefore = LiveHeap.bytes();
        this.store = contender.target().open(directory, options.withDisk(disk));
        this.calledBefore = WrittenBytes.CALLS.now();
        this.fsyncsBefore = disk.counts().fsyncs();
        route(store);
    }

    /** Sends the operations of the following workloads through a wrapper of the store. */
    void route(Subject wrapper) {
        runner = WorkloadRunner.checked(wrapper, load.plan(), load.keys(), model, clock);
    }

    void run(Workload workload) throws IOException {
        if (workload.isReadOnly() && !isWarm) {
            warmCache(store);
        } else if (!workload.isReadOnly()
                && isWarm) { // a compaction may now empty the cache that the reads have filled
            heapAfterReads = Math.max(heapAfterReads, LiveHeap.bytes());
        }
        isWarm = workload.isReadOnly();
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

    /** Reads the keys of the filled store once, because only reads fill a block cache. A remote store is left as it is. */
    void warmCache(Subject filled) throws IOException {
        int keys = contender.isLocal() ? Math.min(load.filledKeys(), MAX_WARMED_KEYS) : 0;
        for (int item = 0; item < keys; item++) {
            filled.get(model.keyOf(item));
        }
    }

    private static long collectorMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** Waits until the engine reports no pending flushes or compactions, or until a timeout. */
    static void rest(Subject store) throws IOException {
        long began = System.nanoTime();
        try {
            while (store.stats().getOrDefault(BACKGROUND_WORK, 0L) != 0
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

    Subject store() {
        return store;
    }

    Map<String, Long> stats() {
        return new TreeMap<>(store.stats());
    }

    /** Returns the results of the given workloads, and the statistics of the open store. */
    ProcessResults found(List<WorkloadResult> marked, Map<String, Double> memory) throws IOException {
        boolean usesDisk = contender.target() instanceof Target.Engine;
        return new ProcessResults(
                marked,
                ContenderRun.class.desiredAssertionStatus(),
                javaArguments(),
                memory,
                stats(),
                FileTree.bytes(directory),
                model.liveBytes(),
                putBytes,
                WrittenBytes.PAGES.since(writtenBefore),
                usesDisk ? Math.max(0, Math.max(heapAfterReads, LiveHeap.bytes()) - heapBefore) : -1,
                writes,
                usesDisk ? disk.counts().fsyncs() - fsyncsBefore : -1,
                usesDisk ? disk.counts().bytesWritten() : WrittenBytes.CALLS.since(calledBefore),
                preallocatedBytes());
    }

    /** Returns the JVM's arguments, without those that the comparison itself passes. */
    static List<String> javaArguments() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !LiveHeap.JVM_FLAGS.contains(flag) && !flag.startsWith(ChildMeasurer.TMPDIR_FLAG))
                .toList();
    }

    private long preallocatedBytes() {
        long logFileBytes = directory.resolve(FileNames.LOG).toFile().length();
        return Math.max(0, logFileBytes - store.stats().getOrDefault("log_size", logFileBytes));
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
                log.truncate(store.stats().getOrDefault("log_size", log.size()));
            }
        }
        return image;
    }

    /**
     * Closes the store, recovers its crash image, and checks every entry. A remote store is only checked.
     *
     * @param cache if present, cold gets are timed in the recovered store
     */
    RecoveryResult recover(double tablesPerGet, Optional<PageCache> cache) throws IOException {
        Path image = contender.isLocal() ? copyCrashImage("killed") : directory;
        close();
        long start = clock.getAsLong();
        try (Subject recovered = contender.target().open(image, contender.options())) {
            recovered.get(model.keyOf(0));
            double millis = (clock.getAsLong() - start) / 1e6;
            double coldMicros = cache.isPresent() ? coldGetMicros(recovered, image, cache.get()) : -1;
            return new RecoveryResult(millis, model.wrongEntries(recovered), millis, tablesPerGet, coldMicros);
        }
    }

    /** Returns the median of a few gets. Each has another key, so that the store's own cache cannot have its block. */
    private double coldGetMicros(Subject recovered, Path image, PageCache cache) throws IOException {
        rest(recovered);
        double[] micros = new double[Math.min(COLD_GETS, load.filledKeys() - 1)];
        for (int get = 0; get < micros.length; get++) {
            byte[] key = model.keyOf(1 + (int) ((long) get * (load.filledKeys() - 1) / micros.length));
            cache.evict(image);
            long start = clock.getAsLong();
            recovered.get(key);
            micros[get] = (clock.getAsLong() - start) / 1e3;
        }
        return Sample.of(micros).median().orElse(-1);
    }

    @Override
    public void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            store.close();
        }
    }
}
