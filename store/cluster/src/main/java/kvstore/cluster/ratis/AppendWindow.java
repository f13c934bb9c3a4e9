package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The AppendEntries requests in flight on one connection, and the policy for pipelining further ones.
 *
 * <p>A follower fsyncs each request separately, so pipelining helps only if the network, rather than the disk, is slow.
 * The fastest response tells them apart: a heartbeat needs no fsync, and load does not raise a minimum.
 *
 * <p><b>Threads.</b> Confined to the sender's thread, except for {@link #isDistant}.
 */
final class AppendWindow {
    /** Below this round-trip time, a batch that waits for the response is more efficient than several requests. */
    private static final long DISTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    /** Fits into the socket buffers, so that a follower that stops reading cannot block the sender's heartbeats. */
    static final int MAX_BYTES = 64 << 10;

    private static final long MIN_SUFFICIENT_BYTES = 512 << 10;

    /** The rate at which a distant follower should catch up: 40 MiB a second. */
    private static final long BYTES_PER_MILLI = (40 << 20) / 1_000;

    /** After fewer heartbeats, a follower that is starting or busy may still seem distant. */
    private static final int FEW_HEARTBEATS = 8;

    private static final int ENOUGH_HEARTBEATS = 64;
    private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final LongSupplier nanoTime;

    /** By call ID, oldest first. */
    private final Map<Long, Request> inFlight = new LinkedHashMap<>();

    private long bytes;
    private long nextIndex;
    private long lastSentNanos;
    private int heartbeats;
    private long lastHeartbeatNanos;
    private long fastestResponseNanos = Long.MAX_VALUE;
    private long fastestFsyncedNanos = Long.MAX_VALUE;
    private volatile boolean distant;

    /** @param firstIndex the index of the first entry, or {@link RaftLog#INVALID_LOG_INDEX} for a heartbeat */
    record Request(long firstIndex, int bytes, long sentNanos) {}

    AppendWindow(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void sent(AppendEntriesRequestProto message) {
        int count = message.getEntriesCount();
        long firstIndex =
                count == 0 ? RaftLog.INVALID_LOG_INDEX : message.getEntries(0).getIndex();
        lastSentNanos = nanoTime.getAsLong();
        Request request = new Request(firstIndex, message.getSerializedSize(), lastSentNanos);
        inFlight.put(message.getServerRequest().getCallId(), request);
        bytes += request.bytes();
        nextIndex = count == 0 ? message.getPreviousLog().getIndex() + 1 : firstIndex + count;
    }

    /**
     * Removes a request from the window. Responses may overtake each other.
     *
     * @param accepted whether the follower has accepted the request, and has therefore fsynced its entries
     */
    Request answered(long callId, boolean accepted) throws IOException {
        Request request = inFlight.remove(callId);
        if (request == null) {
            throw new IOException("the follower responded to a request that is not in flight");
        }
        bytes -= request.bytes();
        long nanos = age(request);
        fastestResponseNanos = Math.min(fastestResponseNanos, nanos);
        if (request.firstIndex() == RaftLog.INVALID_LOG_INDEX) {
            heartbeats = Math.min(heartbeats + 1, ENOUGH_HEARTBEATS);
            lastHeartbeatNanos = nanoTime.getAsLong();
        } else if (accepted) {
            fastestFsyncedNanos = Math.min(fastestFsyncedNanos, nanos);
        }
        distant = heartbeats > 0 && seemsDistant();
        return request;
    }

    private boolean seemsDistant() {
        return fastestFsyncedNanos != Long.MAX_VALUE && fastestResponseNanos >= DISTANT_NANOS;
    }

    private long age(Request request) {
        return nanoTime.getAsLong() - request.sentNanos();
    }

    boolean isEmpty() {
        return inFlight.isEmpty();
    }

    /** Returns the index of the first entry that has not been sent. */
    long nextIndex() {
        return nextIndex;
    }

    /** Returns whether the round-trip time is long enough for pipelining. */
    boolean isDistant() {
        return distant;
    }

    /**
     * Returns whether a heartbeat should measure the distance. Under load no others are sent, so a new connection would
     * never count as distant, and a follower that was merely busy during the first one always would.
     */
    boolean needsHeartbeat() {
        return seemsDistant()
                && heartbeats < ENOUGH_HEARTBEATS
                && (heartbeats == 0 || nanoTime.getAsLong() - lastHeartbeatNanos >= HEARTBEAT_NANOS);
    }

    /**
     * Returns the size after which a request takes no further entry. It grows only with the round-trip time, because a
     * follower keeps a whole request on its heap while it caches any of the entries.
     */
    long sufficientBytes() {
        long millis = heartbeats < FEW_HEARTBEATS ? 0 : TimeUnit.NANOSECONDS.toMillis(fastestResponseNanos);
        return Math.max(MIN_SUFFICIENT_BYTES, millis * BYTES_PER_MILLI);
    }

    /** Returns whether requests may be added, which ends when the oldest response is overdue. */
    boolean isOpen() {
        return distant && !isEmpty() && age(inFlight.values().iterator().next()) < 2 * fastestFsyncedNanos;
    }

    /** Returns how many bytes of entries may be sent now: none while the follower would still be in its last fsync. */
    long freeBytes() {
        boolean tooSoon = nanoTime.getAsLong() - lastSentNanos < fastestFsyncedNanos - fastestResponseNanos;
        return tooSoon ? 0 : Math.max(0, MAX_BYTES - bytes);
    }
}
