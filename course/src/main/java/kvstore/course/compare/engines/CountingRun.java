package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.base.FileTree;
import kvstore.bench.store.Subject;
import kvstore.bench.workload.Workload;
import kvstore.explain.Action;
import kvstore.explain.Step;
import kvstore.explain.Trace;
import kvstore.files.DiskActivity;
import kvstore.files.ObservedDisk;

/**
 * Counts a store's I/O at the {@code Disk}, so that the engine needs no instrumentation.
 *
 * <p>With one thread, the counts depend only on the seed: each write waits for the flush or compaction that it starts,
 * and reads are counted in a reopened copy, whose cache holds nothing that a timed workload left there.
 */
final class CountingRun {
    private static final int SAMPLED_READS = 200;

    private final Contender contender;
    private final LoadSettings load;
    private final ContenderRun run;

    private CountingRun(Contender contender, LoadSettings load, ContenderRun run) {
        this.contender = contender;
        this.load = load;
        this.run = run;
    }

    /** Runs the writing workloads of the last store. Reads are counted in the state after the fill, as they are timed. */
    static Counts count(Contender timed, LoadSettings load, Path directory) throws IOException {
        Contender contender = timed.withOptions(timed.options().withoutIdleCompaction());
        List<Workload> workloads = load.stores().getLast();
        try (ContenderRun run = new ContenderRun(contender, load, workloads, directory, System::nanoTime)) {
            if (load.threads() == 1
                    && run.store().stats().value("background_work").isPresent()) {
                run.route(new Lockstep(run.store()));
            }
            return new CountingRun(contender, load, run).count(workloads);
        }
    }

    private Counts count(List<Workload> workloads) throws IOException {
        run.run(workloads.getFirst());
        double searched = ComparisonResult.Entrant.of(contender).readAmplification(run.stats());
        Path filled = run.copyCrashImage("filled");
        // The reads come last: an engine may compact when its writes pause, and the counts would depend on that time.
        for (Workload workload : workloads.subList(1, workloads.size())) {
            if (!workload.isReadOnly() && workload != Workload.READWHILEWRITING) { // whose writes depend on the time
                run.run(workload);
            }
        }
        ProcessResults found = run.found(run.phases(), Map.of());
        Path killed = run.copyCrashImage("killed");
        double perGet;
        double perMissingGet;
        double perSeek;
        ObservedDisk disk = new ObservedDisk(contender.options().disk());
        try (KeyValueStore copy = open(filled, disk)) {
            ContenderRun.rest(copy);
            perGet = filesPerRead(disk, 0, item -> copy.get(run.model().keyOf(item)));
            perMissingGet = filesPerRead(disk, 1, item -> copy.get(run.model().keyAfter(item)));
            perSeek = filesPerRead(
                    disk,
                    2,
                    item -> Subject.of(copy).scan(run.model().keyOf(item), Workload.SEEK_ENTRIES, (_, _) -> {}));
        }
        long diskBytes = FileTree.bytes(killed);
        DiskActivity recovery = new DiskActivity();
        try (KeyValueStore copy = disk.record(recovery, () -> open(killed, disk))) {
            ContenderRun.rest(copy);
            return new Counts(
                    contender.name(),
                    load.entries(),
                    (double) found.appendedBytes() / found.putBytes(),
                    (double) found.fsyncs() / found.writes(),
                    found.liveBytes() == 0 ? -1 : (double) diskBytes / found.liveBytes(),
                    recovery.bytesRead(),
                    perGet,
                    perMissingGet,
                    perSeek,
                    Double.isNaN(searched) ? -1 : searched,
                    tablesPerGet(copy),
                    found.wrong() + run.model().wrongEntries(Subject.of(copy)));
        }
    }

    private KeyValueStore open(Path image, ObservedDisk disk) throws IOException {
        return contender.engine().open(image, contender.options().withDisk(disk));
    }

    @FunctionalInterface
    private interface Read {
        void of(int item) throws IOException;
    }

    /** @param offset differs between calls, so that a read does not find its block cached by the previous call */
    private double filesPerRead(ObservedDisk disk, int offset, Read read) throws IOException {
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
                    return -1;
                }
                tables += step.action() == Action.BLOCK ? 1 : 0;
            }
        }
        return (double) tables / SAMPLED_READS;
    }

    /** Waits for background work after each write. */
    private static final class Lockstep extends ForwardingStore {
        Lockstep(KeyValueStore store) {
            super(store);
        }

        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            super.put(key, value);
            ContenderRun.rest(this);
        }

        @Override
        public void delete(byte[] key) throws IOException {
            super.delete(key);
            ContenderRun.rest(this);
        }
    }
}
