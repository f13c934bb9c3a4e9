package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.base.FileTree;
import kvstore.bench.store.Subject;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Workload;
import kvstore.explain.Action;
import kvstore.explain.Step;
import kvstore.explain.Trace;
import kvstore.files.DiskActivity;
import kvstore.files.ObservedDisk;
import kvstore.io.sim.SimulatedDisk;
import org.jspecify.annotations.Nullable;

/**
 * Counts a store's I/O at the {@code Disk}, so that the engine needs no instrumentation. RocksDB does not use that
 * interface, so only its writes and its space are known.
 *
 * <p>With one thread, the counts depend only on the seed: each write waits for the flush or compaction that it starts,
 * and reads are counted in a reopened copy, whose cache holds nothing that a timed workload left there.
 */
final class CountingRun {
    private static final int SAMPLED_READS = 200;
    private static final int PUTS_BEFORE_POWER_CUT = 100;
    private static final int UNKNOWN = -1;

    private final Contender contender;
    private final LoadSettings load;
    private final ContenderRun run;
    private final ObservedDisk disk;

    /** The mean number of files that each kind of read touches. */
    private record Reads(double get, double hotGet, double missingGet, double seek) {}

    private record Recovery(long bytesRead, double tablesPerGet) {}

    private CountingRun(Setup setup, ContenderRun run) {
        this.contender = setup.contender();
        this.load = setup.load();
        this.run = run;
        this.disk = new ObservedDisk(contender.options().disk());
    }

    /** Runs the writing workloads of the last store. Reads are counted in the state after the fill, as they are timed. */
    static Counts count(Setup timed, Path directory) throws IOException {
        Setup setup = timed.with(
                timed.contender().withOptions(timed.contender().options().withoutIdleCompaction()));
        List<Workload> workloads = setup.load().stores().getLast();
        try (ContenderRun run = new ContenderRun(setup, workloads, directory)) {
            if (setup.load().threads() == 1 && run.stats().containsKey(ContenderRun.BACKGROUND_WORK)) {
                run.route(new Lockstep(run.store()));
            }
            return new CountingRun(setup, run).count(workloads);
        }
    }

    private Counts count(List<Workload> workloads) throws IOException {
        run.run(workloads.getFirst());
        double searched = ComparisonResult.Entrant.of(contender).readAmplification(run.stats());
        Path filled = run.copyCrashImage("filled");
        double filledPerByte = (double) FileTree.bytes(filled) / run.model().liveBytes();
        // The reads come last: an engine may compact when its writes pause, and the counts would depend on that time.
        for (Workload workload : workloads.subList(1, workloads.size())) {
            if (!workload.isReadOnly() && workload != Workload.READWHILEWRITING) { // whose writes depend on the time
                run.run(workload);
            }
        }
        ProcessResults found = run.found(run.phases(), Map.of());
        Path killed = run.copyCrashImage("killed");
        long diskBytes = FileTree.bytes(killed);
        Reads reads = new Reads(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
        Recovery recovery = new Recovery(UNKNOWN, UNKNOWN);
        double lost = UNKNOWN;
        if (contender.target() instanceof Target.Engine(StorageEngine engine)) {
            reads = reads(engine, filled);
            recovery = recovery(engine, killed);
            lost = load.probes().contains(Probe.POWERCUT) ? lostPercent(engine) : UNKNOWN;
        }
        try (Subject copy = contender.target().open(killed, contender.options())) {
            return new Counts(
                    contender.name(),
                    load.entries(),
                    (double) found.appendedBytes() / found.putBytes(),
                    (double) found.fsyncs() / found.writes(),
                    found.liveBytes() == 0 ? UNKNOWN : (double) diskBytes / found.liveBytes(),
                    filledPerByte,
                    recovery.bytesRead(),
                    reads.get(),
                    reads.hotGet(),
                    reads.missingGet(),
                    reads.seek(),
                    Double.isNaN(searched) ? UNKNOWN : searched,
                    recovery.tablesPerGet(),
                    lost,
                    found.wrong() + run.model().wrongEntries(copy));
        }
    }

    private Reads reads(StorageEngine engine, Path image) throws IOException {
        try (Subject copy = Subject.of(engine.open(image, contender.options().withDisk(disk)))) {
            ContenderRun.rest(copy);
            double first = filesPerRead(0, item -> copy.get(run.model().keyOf(item)));
            run.warmCache(copy);
            return new Reads(
                    first,
                    filesPerRead(0, item -> copy.get(run.model().keyOf(item))),
                    filesPerRead(1, item -> copy.get(run.model().keyAfter(item))),
                    filesPerRead(2, item -> copy.scan(run.model().keyOf(item), Workload.SEEK_ENTRIES, (_, _) -> {})));
        }
    }

    private Recovery recovery(StorageEngine engine, Path image) throws IOException {
        DiskActivity activity = new DiskActivity();
        try (KeyValueStore copy = disk.record(
                activity, () -> engine.open(image, contender.options().withDisk(disk)))) {
            ContenderRun.rest(Subject.of(copy));
            return new Recovery(activity.bytesRead(), tablesPerGet(copy));
        }
    }

    /** Cuts the power of a simulated disk, which then keeps only what an fsync has covered. */
    private double lostPercent(StorageEngine engine) throws IOException {
        Path directory = Path.of("/store");
        SimulatedDisk powered = new SimulatedDisk();
        SimulatedDisk cut;
        try (KeyValueStore store = engine.open(directory, contender.options().withDisk(powered))) {
            for (int put = 0; put < PUTS_BEFORE_POWER_CUT; put++) {
                store.put(Keys.inOrder(put), Keys.inOrder(put));
            }
            int operations = powered.operationCount();
            cut = powered.history().statesAfter(operations, 0).getFirst().disk();
        }
        int lost = 0;
        try (KeyValueStore store = engine.open(directory, contender.options().withDisk(cut))) {
            for (int put = 0; put < PUTS_BEFORE_POWER_CUT; put++) {
                lost += Arrays.equals(store.get(Keys.inOrder(put)), Keys.inOrder(put)) ? 0 : 1;
            }
        }
        return 100.0 * lost / PUTS_BEFORE_POWER_CUT;
    }

    @FunctionalInterface
    private interface Read {
        void of(int item) throws IOException;
    }

    /** @param offset differs between calls, so that a read does not find its block remembered from the previous call */
    private double filesPerRead(int offset, Read read) throws IOException {
        long files = 0;
        for (int i = 0; i < SAMPLED_READS; i++) {
            int item = (sampled(i) + offset) % load.filledKeys();
            DiskActivity activity = new DiskActivity();
            disk.record(activity, () -> {
                read.of(item);
                return activity;
            });
            files += activity.filesRead();
        }
        return (double) files / SAMPLED_READS;
    }

    /** Spreads the samples over all entries, in an order in which consecutive reads rarely share a table. */
    private int sampled(int i) {
        return (int) ((long) (i * 77 % SAMPLED_READS) * load.filledKeys() / SAMPLED_READS);
    }

    /** Returns the mean number of tables in which a traced get searches a block, or -1 if the engine does not trace. */
    private double tablesPerGet(KeyValueStore store) throws IOException {
        long tables = 0;
        for (int i = 0; i < SAMPLED_READS; i++) {
            Trace trace = new Trace();
            store.get(run.model().keyOf(sampled(i)), trace);
            for (Step step : trace.explanation().steps()) {
                if (step.action() == Action.ALL) {
                    return UNKNOWN;
                }
                tables += step.action() == Action.BLOCK ? 1 : 0;
            }
        }
        return (double) tables / SAMPLED_READS;
    }

    /** Waits for background work after each write. */
    private record Lockstep(Subject store) implements Subject {
        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            store.put(key, value);
            ContenderRun.rest(store);
        }

        @Override
        public void delete(byte[] key) throws IOException {
            store.delete(key);
            ContenderRun.rest(store);
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return store.get(key);
        }

        @Override
        public long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) throws IOException {
            return store.scan(from, limit, consumer);
        }

        @Override
        public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
            return store.getAll(keys);
        }

        @Override
        public long bytesOnDisk(Path directory) throws IOException {
            return store.bytesOnDisk(directory);
        }

        @Override
        public Map<String, Long> stats() {
            return store.stats();
        }

        @Override
        public void close() throws IOException {
            store.close();
        }
    }
}
