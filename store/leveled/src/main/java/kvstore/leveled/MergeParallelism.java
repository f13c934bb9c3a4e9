package kvstore.leveled;

import java.io.IOException;
import java.util.List;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.compaction.Compaction;
import kvstore.compaction.TableInfo;
import kvstore.table.BlockTable;

/**
 * Chooses the key ranges and the number of threads for a store's {@link Subcompactions}. Above one thread, the ranges,
 * and therefore the output tables, depend on neither the number of threads nor the heap.
 *
 * @param maxThreads includes the compaction thread
 * @param minRangeBytes the least input for a range of its own
 * @param writerBytes the heap that the writer of one output table may need
 */
record MergeParallelism(int maxThreads, long minRangeBytes, long writerBytes) {
    private static final long READAHEAD_BYTES = 256 << 10;

    /**
     * Stores with shared resources use one thread each. They already compact side by side, and a store whose disk hangs
     * must not occupy more of the pool.
     */
    static MergeParallelism of(StoreOptions options, TableFiles files) {
        int threads = options.resources().isPresent() ? 1 : options.compactionThreads();
        return new MergeParallelism(threads, options.subcompactionBytes(), files.writerBytes());
    }

    List<KeyRange> ranges(Compaction compaction) {
        return maxThreads == 1 ? List.of(KeyRange.all()) : compaction.split(minRangeBytes);
    }

    /** Returns the size of the largest block of the inputs. An average would hide a few large values among small ones. */
    static long largestBlockBytes(Compaction compaction, LevelSet inputs) throws IOException {
        long largest = 0;
        for (TableInfo input : compaction.inputs()) {
            long bytes = inputs.handle(input).table() instanceof BlockTable table
                    ? table.largestBlockBytes()
                    : input.bytes(); // the first table format has no blocks, and may consist of one value
            largest = Math.max(largest, bytes);
        }
        return largest;
    }

    /** Returns one thread, and as many more as fit. Each needs a writer, and two buffers for each input run. */
    int threads(Compaction compaction, long largestBlockBytes, long memoryBytes) {
        long runBytes = 2 * Math.max(READAHEAD_BYTES, largestBlockBytes);
        long threadBytes = writerBytes + compaction.runs().size() * runBytes;
        return (int) Math.min(maxThreads, 1 + memoryBytes / threadBytes);
    }
}
