package kvstore.course.compare.engines;

import java.util.List;
import java.util.Map;

/**
 * The results of one measured process. The components from {@code stats} on describe the last store opened, which is
 * also the one that is recovered.
 *
 * @param assertions whether assertions were enabled, which slows the run
 * @param javaArguments JVM arguments that were in effect although the benchmark does not pass them
 * @param memory peak memory use of the process, by metric name
 * @param diskBytes the size of all files once the store is idle
 * @param liveBytes the size of the live keys and values
 * @param putBytes the total size of all keys and values written
 * @param writtenBytes the bytes submitted to the operating system for writing to disk, or -1 if unknown
 * @param liveHeapBytes the growth of the live heap since before the store was opened, after the reads or at the end,
 *     whichever is more; -1 for RocksDB, whose memory is outside the heap
 * @param writes the number of puts and deletes
 * @param fsyncs the number of fsyncs of files and directories, excluding those of opening the store; -1 if unknown
 * @param appendedBytes the bytes that the engine appended to its files
 * @param preallocatedBytes the part of {@code diskBytes} that is unused space at the end of the log
 */
record ProcessResults(
        List<WorkloadResult> phases,
        boolean assertions,
        List<String> javaArguments,
        Map<String, Double> memory,
        Map<String, Long> stats,
        long diskBytes,
        long liveBytes,
        long putBytes,
        long writtenBytes,
        long liveHeapBytes,
        long writes,
        long fsyncs,
        long appendedBytes,
        long preallocatedBytes) {
    long wrong() {
        return phases.stream().mapToLong(WorkloadResult::wrong).sum();
    }
}
