package kvstore.wal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.io.Disk;

/**
 * Replays a series of consecutive logs: the full logs that await a flush, then the active log.
 *
 * <p>Without fsync, a crash may preserve a later log but lose the end of an earlier one. Everything after such a gap is
 * dropped too, because a store must recover a prefix of the writes. If a later log records that the missing operations
 * were durable, the earlier log is corrupt.
 */
public final class LogChain {
    private LogChain() {}

    /** Receives the contents of the logs, in order. */
    public interface Handler {
        /** Called before the batches of the log with this number. */
        void begin(long logNumber) throws IOException;

        void batch(ReadResult.Batch batch);

        /** Returns whether the logs may contain range deletions; see {@link LogReader#allowingRanges}. */
        default boolean allowsRanges() {
            return false;
        }
    }

    /**
     * The result of a replay.
     *
     * @param read the number of logs replayed; later logs are dropped
     * @param nextSequence the sequence number after the last operation
     * @param syncedTo the last operation that the logs record as durable
     * @param lastBytes the length of the intact prefix of the last replayed log
     * @param endsInMark whether that log ends in a mark, which means that all operations are durable
     * @param tornTailBytes the number of bytes discarded, excluding file headers
     */
    public record Outcome(
            int read, long nextSequence, long syncedTo, long lastBytes, boolean endsInMark, long tornTailBytes) {}

    /**
     * Replays logs, oldest first; there must be at least one.
     *
     * @param durable the last operation known to have been durable, independently of the logs
     * @throws CorruptionException if a log is corrupt; the handler may already have received the preceding batches
     */
    public static Outcome replay(Disk disk, List<Path> logs, long durable, Handler handler) throws IOException {
        Outcome outcome = replay(disk, logs, handler);
        if (outcome.nextSequence() <= durable) {
            String found = outcome.tornTailBytes() > 0 ? "no whole record" : "the end of the log";
            throw endsTooEarly(logs.get(outcome.read() - 1), outcome.lastBytes(), outcome.nextSequence(), found);
        }
        return outcome;
    }

    /**
     * Returns the exception for a log (or the last of a series) that ends before an operation known to have been
     * durable.
     */
    public static CorruptionException endsTooEarly(Path log, long offset, long nextSequence, String found) {
        return new CorruptionException(log, offset, "operation " + nextSequence + ", which was durable", found);
    }

    private static Outcome replay(Disk disk, List<Path> logs, Handler handler) throws IOException {
        Outcome soFar = null;
        for (int i = 0; i < logs.size(); i++) {
            try (LogReader reader = LogReader.open(disk, logs.get(i)).allowingRanges(handler.allowsRanges())) {
                if (soFar != null && reader.firstSequence() != soFar.nextSequence()) {
                    long lost = checkHole(disk, logs, i, reader, soFar);
                    return withTornTail(soFar, lost);
                }
                handler.begin(reader.number());
                Outcome outcome = replay(reader, handler, i + 1);
                if (outcome.tornTailBytes() > 0) {
                    checkTear(disk, logs, i, reader);
                }
                soFar = soFar == null ? outcome : withTornTail(outcome, soFar.tornTailBytes());
            }
        }
        if (soFar == null) {
            throw new IllegalArgumentException("there is no log to replay: logs=0");
        }
        return soFar;
    }

    private static Outcome replay(LogReader reader, Handler handler, int read) throws IOException {
        boolean endsInMark = false;
        while (true) {
            ReadResult result = reader.next();
            if (result instanceof ReadResult.Batch batch) {
                endsInMark = false;
                handler.batch(batch);
            } else if (result instanceof ReadResult.Mark) {
                endsInMark = true;
            } else {
                boolean whole = result instanceof ReadResult.EndOfLog;
                long torn = result instanceof ReadResult.TornTail tail ? tail.bytes() : 0;
                return new Outcome(
                        read, reader.nextSequence(), reader.syncedTo(), reader.position(), whole && endsInMark, torn);
            }
        }
    }

    /** Throws if a later log records that the operations lost in this torn tail were durable. */
    private static void checkTear(Disk disk, List<Path> logs, int torn, LogReader reader) throws IOException {
        if (claimedAfter(disk, logs, torn) >= reader.nextSequence()) {
            throw reader.damaged("no whole record");
        }
    }

    /**
     * Throws if the mismatch between two consecutive logs is corruption; otherwise returns the number of record bytes
     * dropped.
     */
    private static long checkHole(Disk disk, List<Path> logs, int index, LogReader reader, Outcome before)
            throws IOException {
        Path earlier = logs.get(index - 1);
        String expected = "operation " + before.nextSequence();
        if (reader.firstSequence() < before.nextSequence()) {
            throw new CorruptionException(
                    reader.path(), LogFormat.FIRST_SEQUENCE_OFFSET, expected, "operation " + reader.firstSequence());
        }
        if (claimedAfter(disk, logs, index - 1) >= before.nextSequence()) {
            throw new CorruptionException(
                    earlier, before.lastBytes(), expected + ", which was durable", "the end of the log");
        }
        long bytes = 0;
        for (Path dropped : logs.subList(index, logs.size())) {
            try (LogReader rest = LogReader.open(disk, dropped)) {
                bytes += rest.bytesAfter(LogFormat.FILE_HEADER_BYTES);
            }
        }
        return bytes;
    }

    private static long claimedAfter(Disk disk, List<Path> logs, int index) throws IOException {
        long claimed = -1;
        for (Path later : logs.subList(index + 1, logs.size())) {
            try (LogReader reader = LogReader.open(disk, later)) {
                claimed = Math.max(claimed, reader.highestSyncedToInRest());
            }
        }
        return claimed;
    }

    private static Outcome withTornTail(Outcome outcome, long more) {
        return new Outcome(
                outcome.read(),
                outcome.nextSequence(),
                outcome.syncedTo(),
                outcome.lastBytes(),
                outcome.endsInMark(),
                outcome.tornTailBytes() + more);
    }
}
