package kvstore.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import kvstore.KeyRange;
import kvstore.base.FlightRecording;
import kvstore.base.MemoryPlan;
import kvstore.clock.ReadTime;
import kvstore.compaction.Compaction;
import kvstore.compaction.TableInfo;
import kvstore.directory.FileNames;
import kvstore.lsm.TableHandle;
import kvstore.table.BlockTable;
import kvstore.watch.StoreEvent;
import org.jspecify.annotations.Nullable;

/**
 * Executes one {@link Compaction}, either as a trivial move or as a {@link Merge} that replaces the input tables. Then
 * updates the statistics and notifies the listener.
 *
 * <p><b>Durability.</b> The output tables are durable before {@link LevelTables} commits the single edit that
 * references them.
 *
 * <p><b>Errors.</b> Readers see a compaction atomically. If the edit fails, the manifest may or may not contain it, so
 * the job rewrites the manifest immediately and only then deletes the unused outputs. If the disk was full, this frees
 * the space that they occupy.
 *
 * <p><b>Threads.</b> Jobs run one at a time on the {@link Compactor} thread. Only compactions remove tables, so the
 * inputs cannot disappear during a job. A large merge runs as {@link Subcompactions}. No lock is held while merging.
 *
 * @see kvstore.simple.leveled.LeveledTables the simple version, to read first
 */
final class CompactionJob {
    private final Compaction compaction;
    private final LevelTables tables;
    private final BooleanSupplier closing;

    /** @param closing polled periodically; if it returns true, the merge is cancelled unless it is nearly done */
    CompactionJob(Compaction compaction, LevelTables tables, BooleanSupplier closing) {
        this.compaction = compaction;
        this.tables = tables;
        this.closing = closing;
    }

    void run() throws IOException {
        tables.heal();
        if (compaction.isTrivialMove()) {
            move();
        } else {
            merge();
        }
    }

    private void move() throws IOException {
        tables.replace(compaction.move(), Map.of());
        countMoved();
        tables.listener()
                .happened(new StoreEvent.TablesMoved(
                        compaction.reason(), compaction.outputLevel(), names(compaction.newer())));
    }

    private void countMoved() {
        LevelCounters counters = tables.counters();
        counters.moved(compaction.outputLevel());
        for (TableInfo moved : compaction.newer()) {
            if (tables.current().handle(moved).table() instanceof BlockTable table) {
                table.countFor(counters.reads(compaction.outputLevel()));
            }
        }
    }

    private void merge() throws IOException {
        tables.listener()
                .happened(new StoreEvent.CompactionBegun(
                        compaction.reason(),
                        compaction.outputLevel(),
                        names(compaction.inputs()),
                        compaction.inputBytes()));
        @Nullable CompactionEvent event = FlightRecording.hasBegun() ? CompactionEvent.begun() : null;
        long started = System.nanoTime();
        List<TableHandle> outputs = rewrite();
        long nanos = System.nanoTime() - started;
        countMerged(outputs, nanos);
        if (event != null) {
            event.ended(compaction, outputs);
        }
        tables.listener()
                .happened(new StoreEvent.CompactionEnded(
                        compaction.outputLevel(),
                        outputs.stream().map(output -> output.table().name()).toList(),
                        outputs.stream()
                                .mapToLong(output -> output.table().sizeBytes())
                                .sum(),
                        nanos));
    }

    /**
     * Retains the inputs until after the edit, so that their files are deleted outside the lock of {@link LevelTables}.
     * On a file system that discards freed blocks, deleting a gigabyte would block flushes for most of a second.
     */
    private List<TableHandle> rewrite() throws IOException {
        LevelSet inputs = tables.current();
        inputs.retain();
        try {
            List<TableHandle> outputs = write(inputs);
            replaceInputsBy(outputs);
            return outputs;
        } finally {
            inputs.release();
        }
    }

    private List<TableHandle> write(LevelSet inputs) throws IOException {
        MergeParallelism parallelism = tables.parallelism();
        List<KeyRange> ranges = parallelism.ranges(compaction);
        int threads = ranges.size() == 1
                ? 1
                : parallelism.threads(
                        compaction,
                        MergeParallelism.largestBlockBytes(compaction, inputs),
                        MemoryPlan.OF_PROCESS.mergeBytes());
        ReadTime now = tables.now();
        try {
            return new Subcompactions(
                            ranges,
                            (range, givesUpAfter) -> new Merge(
                                            compaction, tables.files(), tables.keyFilter(), now, givesUpAfter)
                                    .run(inputs, range),
                            tables.files(),
                            compaction.inputBytes(),
                            this::givesUpAt)
                    .run(threads);
        } finally {
            tables.counters().progress(0);
        }
    }

    private boolean givesUpAt(int percent) {
        tables.counters().progress(percent);
        return closing.getAsBoolean() && !isNearlyDone(percent);
    }

    /**
     * Closing may have to flush a memtable anyway, so it may spend as long again to finish a merge instead of
     * discarding it.
     */
    private boolean isNearlyDone(int percent) {
        return compaction.inputBytes() / 100 * (100 - percent) <= tables.memtableBytes();
    }

    private void replaceInputsBy(List<TableHandle> outputs) throws IOException {
        try {
            Map<Long, TableHandle> added = new HashMap<>();
            List<TableInfo> infos = new ArrayList<>();
            for (TableHandle output : outputs) {
                added.put(output.number(), output);
                infos.add(LevelSet.info(output, compaction.outputLevel(), compaction.outputAge(), false));
            }
            tables.replace(compaction.replacedBy(infos), added);
        } catch (IOException | RuntimeException | Error e) {
            outputs.forEach(output -> tables.abandonUnlessShown(output, e));
            healAfter(e);
            throw e;
        }
    }

    private void healAfter(Throwable failure) {
        try {
            tables.heal();
        } catch (IOException | RuntimeException | Error e) {
            failure.addSuppressed(e); // the next edit retries the repair first
        }
    }

    private void countMerged(List<TableHandle> outputs, long nanos) {
        LevelCounters counters = tables.counters();
        counters.compacted(compaction.outputLevel(), nanos);
        compaction.inputs().forEach(input -> counters.merged(input.level(), input.bytes()));
        outputs.forEach(output ->
                counters.written(compaction.outputLevel(), output.table().sizeBytes()));
        long fromLevelZero = compaction.inputs().stream()
                .filter(input -> input.level() == 0)
                .mapToLong(TableInfo::bytes)
                .sum();
        if (fromLevelZero > 0) {
            tables.delay().measured(fromLevelZero, nanos);
        }
    }

    private static List<String> names(List<TableInfo> tables) {
        return tables.stream().map(table -> FileNames.table(table.number())).toList();
    }
}
