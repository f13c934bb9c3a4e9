package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.MAINTENANCE_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.MAX_LOG_AGE;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Log compaction: purges entries that the store has flushed to SSTables, except in the open segment. Usually a full
 * memtable triggers the flush. But some entries, such as rejected writes, take far more space in the log than in the
 * memtable, so a flush is also triggered when the log is too large, or both large and old.
 *
 * <p>Not thread-safe.
 */
final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    /** Maximum log size as a multiple of the memtable size: 128 MB with a node's 16 MB memtable. */
    private static final int MAX_MEMTABLES = 8;

    /** Spans several segments, so that at least one can be purged. */
    private static final long LONG_BYTES = 8 * RatisSettings.SEGMENT_BYTES;

    private static final long MAX_BYTES_FOR_COPY = 1L << 30;

    /** Limited because Ratis keeps an in-memory record per entry. */
    private static final long MAX_ENTRIES_FOR_COPY = 200_000;

    private static final Disk DISK = RealDisk.instance(); // Ratis always uses the real file system

    private final Path directory;
    private final Requests requests;
    private final RaftServer server;
    private final RatisMachine<?, ?> machine;
    private final long maxBytes;
    private final ClusterTiming timing;

    private boolean hasMoreInTables;
    private long lastShortenedNanos = System.nanoTime();

    /** @param directory the directory of the Ratis log */
    LogRetention(
            Path directory,
            Requests requests,
            RaftServer server,
            RatisMachine<?, ?> machine,
            long memtableBytes,
            ClusterTiming timing) {
        this.timing = timing;
        this.maxBytes = MAX_MEMTABLES * memtableBytes;
        this.directory = directory;
        this.requests = requests;
        this.server = server;
        this.machine = machine;
    }

    /** Purges the log if possible, or flushes the store if necessary. Call periodically. */
    void look() throws IOException {
        if (machine.isFetching() || isNeededAfterCopy()) {
            return;
        }
        hasMoreInTables |= machine.hasMoreOnDisk();
        if (hasMoreInTables) {
            shorten();
        } else if (machine.needsLog() && isTooLong(bytes(), maxBytes, System.nanoTime() - lastShortenedNanos, timing)) {
            machine.flush(); // the next call purges the log
        }
    }

    /**
     * Returns whether a follower needs the entries after its snapshot. Purging them would force another snapshot
     * transfer, and so on.
     */
    private boolean isNeededAfterCopy() throws IOException {
        return ((Transport) server.getServerRpc())
                        .catchingUp().stream().anyMatch(sender -> sender.entriesInLog() < MAX_ENTRIES_FOR_COPY)
                && bytes() < MAX_BYTES_FOR_COPY;
    }

    /** @param ageNanos the time since the last purge */
    static boolean isTooLong(long bytes, long maxBytes, long ageNanos, ClusterTiming timing) {
        return bytes > LONG_BYTES
                && (bytes > maxBytes || ageNanos > timing.get(MAX_LOG_AGE).toNanos());
    }

    private long bytes() throws IOException {
        return LogSegment.bytesIn(directory, DISK);
    }

    private void shorten() throws IOException {
        try {
            Requests.check(server.snapshotManagement(
                    requests.snapshot(timing.get(MAINTENANCE_TIMEOUT).toMillis())));
            hasMoreInTables = false;
            lastShortenedNanos = System.nanoTime();
        } catch (TimeoutIOException e) {
            // The timeout of an earlier, completed request can make Ratis fail this one. Retry on the next call.
            LOG.debug("log compaction timed out; will retry", e);
        }
    }
}
