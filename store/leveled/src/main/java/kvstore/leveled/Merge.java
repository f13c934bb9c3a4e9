package kvstore.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import kvstore.CorruptionException;
import kvstore.KeyFilter;
import kvstore.KeyRange;
import kvstore.clock.ReadTime;
import kvstore.compaction.Compaction;
import kvstore.compaction.OutputCut;
import kvstore.compaction.TableInfo;
import kvstore.lsm.TableHandle;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.MergingCursor;
import kvstore.sorted.SortedTable;
import kvstore.table.BlockTableWriter;

/**
 * Merges a key range of the inputs of a compaction into new tables, in key order. It keeps the newest version of each key, and drops
 * obsolete tombstones, entries in deleted ranges, and keys that the key filter rejects.
 * An expired entry is treated as a tombstone. The new tables
 * are invisible to readers until they are in the manifest.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class Merge {
    /** The interval between cancellation checks. Measured in bytes because a single entry can be large. */
    private static final int BYTES_A_LOOK = 64 << 10;

    private final Compaction compaction;
    private final TableFiles files;
    private final KeyFilter keyFilter;
    private final boolean keepsAllKeys;
    private final ReadTime now;
    private final LongPredicate givesUpAfter;
    private final OutputCut cut;
    private final boolean dropsAll;
    private final List<TableHandle> outputs = new ArrayList<>();
    private List<EntryCursor> iterators = List.of();
    private long bytesSinceLook;
    private long reportedBytes;
    private boolean expired;

    /** Thrown when a compaction is cancelled because the store is closing, or another of its ranges has failed. */
    static final class CancelledException extends IOException {
        CancelledException() {
            super("the compaction was aborted because the store is closing");
        }
    }

    /**
     * @param now entries that have expired at this time are dropped
     * @param givesUpAfter called periodically with the input bytes read since the last call; returns true to cancel the merge
     */
    @SuppressWarnings("ReferenceEquality") // ALL is a sentinel
    Merge(Compaction compaction, TableFiles files, KeyFilter keyFilter, ReadTime now, LongPredicate givesUpAfter) {
        this.compaction = compaction;
        this.files = files;
        this.keyFilter = keyFilter;
        this.keepsAllKeys = keyFilter == KeyFilter.ALL;
        this.now = now;
        this.givesUpAfter = givesUpAfter;
        this.cut = compaction.outputCut();
        this.dropsAll = compaction.dropsTombstones();
    }

    /**
     * Durably writes the output tables and returns them. The list is empty if every entry was dropped.
     *
     * @param inputs contains the input tables, which must stay retained until this method returns
     */
    List<TableHandle> run(LevelSet inputs, KeyRange range) throws IOException {
        iterators = walks(inputs, range);
        try (MergingCursor merged = MergingCursor.ascending(iterators)) {
            boolean more = nextKept(merged);
            while (more) {
                Output output = new Output(merged);
                outputs.add(files.write(compaction.outputLevel(), compaction.inputEntries(), output));
                more = output.more;
            }
            return outputs;
        } catch (IllegalArgumentException e) {
            files.discard(outputs, e);
            reportDamage(e);
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            files.discard(outputs, e);
            throw e;
        }
    }

    /**
     * Verifies all inputs in full and throws any corruption found. If the writer rejects a key, an input has valid
     * checksums but invalid entries.
     */
    private void reportDamage(IllegalArgumentException because) throws IOException {
        for (TableInfo input : compaction.inputs()) {
            Optional<CorruptionException> damage = files.verify(input.number());
            if (damage.isPresent()) {
                damage.get().addSuppressed(because);
                throw damage.get();
            }
        }
    }

    private List<EntryCursor> walks(LevelSet inputs, KeyRange range) {
        List<EntryCursor> newestFirst = new ArrayList<>();
        for (List<TableInfo> run : compaction.runs()) {
            SortedTable[] tables =
                    run.stream().map(info -> inputs.forMerge(info)).toArray(SortedTable[]::new);
            newestFirst.add(LevelIterator.ascending(tables, range));
        }
        return newestFirst;
    }

    /** Advances to the next entry that belongs in the output. */
    private boolean nextKept(MergingCursor merged) throws IOException {
        while (merged.next()) {
            bytesSinceLook += merged.keyLength() + merged.valueLength();
            if (bytesSinceLook >= BYTES_A_LOOK) {
                bytesSinceLook = 0;
                if (givesUpAfter.test(newlyReadBytes())) {
                    throw new CancelledException();
                }
            }
            if (!keepsAllKeys && !keyFilter.keeps(merged.keyArray(), merged.keyOffset(), merged.keyLength())) {
                continue;
            }
            expired = now.headerBytes(merged.valueArray(), merged.valueOffset(), merged.valueLength())
                    == ReadTime.EXPIRED;
            if (expired && canDrop(merged)) {
                continue;
            }
            if (!merged.isTombstone() || !canDrop(merged)) {
                return true;
            }
        }
        return false;
    }

    private long newlyReadBytes() {
        long read = iterators.stream()
                .map(EntryCursor::tally)
                .mapToLong(counts -> counts.bytesRead() + counts.bytesCached())
                .sum();
        long added = read - reportedBytes;
        reportedBytes = read;
        return added;
    }

    private boolean canDrop(EntryCursor tombstone) {
        return dropsAll || compaction.hidesNothing(tombstone.keyArray(), tombstone.keyOffset(), tombstone.keyLength());
    }

    /** Writes one output table, from the cursor's current entry to the next table boundary. */
    private final class Output implements TableFiles.Content {
        private final MergingCursor merged;
        private boolean more = true;

        Output(MergingCursor merged) {
            this.merged = merged;
        }

        @Override
        public void writeTo(BlockTableWriter writer) throws IOException {
            long bytes = 0;
            while (more && !cut.before(merged.keyArray(), merged.keyOffset(), merged.keyLength(), bytes)) {
                if (expired) {
                    writer.addTombstone(merged.keyArray(), merged.keyOffset(), merged.keyLength());
                } else {
                    writer.add(merged);
                }
                bytes = writer.fileBytes();
                more = nextKept(merged);
            }
        }
    }
}
