package kvstore.production.limits;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kvstore.cluster.peers.DiskFullState;
import kvstore.io.DiskSpace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a node's free disk space against the cluster's limits.
 *
 * <p><b>Threads.</b> One thread calls {@link #look}; any thread may read the results.
 */
public final class DiskWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    /** Hysteresis: writes resume only when free space is 20% above the limit. */
    private static final double RESUMES_AT = 1.2;

    private final Gauge gauge;
    private final DiskFullState room;

    private volatile DiskSpace space = new DiskSpace(0, 0);
    private volatile long warnBytes;
    private volatile String warning = "";

    /** Measures disk space; returns empty if that is not possible. */
    public interface Gauge {
        Optional<DiskSpace> read() throws IOException;
    }

    /** @param room notified whether the disk is full */
    public DiskWatch(Gauge gauge, DiskFullState room) {
        this.gauge = gauge;
        this.room = room;
    }

    /** Measures the disk and applies the limits. Call it periodically. */
    public void look(Map<String, ByteString> settings) throws IOException {
        DiskSpace now = gauge.read().orElse(space);
        space = now;
        long limit = DiskLimit.REFUSE.bytes(settings, now.sizeBytes());
        long needed = room.isFull() ? (long) (limit * RESUMES_AT) : limit;
        boolean isFull = now.sizeBytes() > 0 && now.freeBytes() < needed;
        warnBytes = DiskLimit.WARN.bytes(settings, now.sizeBytes());
        boolean isLow = now.sizeBytes() > 0 && now.freeBytes() < warnBytes;
        String lack = "the disk is nearly full; free up space until " + megabytes((long) (limit * RESUMES_AT))
                + " are free, or change the limit with 'kv cluster set disk-refuse'";
        if (isFull != room.isFull()) {
            LOG.warn("this node {}", isFull ? "rejects puts as a leader, because " + lack : "accepts puts again");
        }
        room.lacks(isFull ? lack : "");
        warning = isLow && !isFull
                ? "the disk has " + megabytes(now.freeBytes()) + " free, and only deletes are accepted below "
                        + megabytes(limit) + "; free up space"
                : "";
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", bytes >> 20);
    }

    /** Returns the last measurement; all zeros if there is none. */
    public DiskSpace space() {
        return space;
    }

    /** Returns the limit {@link DiskLimit#WARN} for this disk, as of the last measurement. */
    public long warnBytes() {
        return warnBytes;
    }

    /** Returns a warning if free space is low but puts are still accepted; otherwise an empty string. */
    public String warning() {
        return warning;
    }
}
