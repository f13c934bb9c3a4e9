package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import kvstore.net.Moment;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;

/** Assigns sequence numbers to a client's writes, so that a server can deduplicate retries. Thread-safe. */
public final class WriteNumbers {
    /** Shorter than the servers' session timeout. */
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(9);

    private final TreeSet<Long> unanswered = new TreeSet<>();
    private long last;

    /** Stamps a write with the client ID and the next sequence number. */
    public Write.Builder number(Write.Builder write, long client) {
        return write.setClient(client).setNumber(next()).setWaitingFrom(waitingFrom());
    }

    /**
     * Returns whether a write was certainly not applied. A cluster expires a client after ten minutes of inactivity,
     * and applying the write would have counted as activity. So an expiry reported soon after the first send proves
     * that the write was not applied. After that, it may have been applied and since overwritten by other clients.
     */
    public static boolean wasNotDone(Reason refused, Moment firstSent, Moment now) {
        return refused == Reason.CLIENT_FORGOTTEN && firstSent.nanosUntil(now) < REMEMBERED_NANOS;
    }

    /**
     * Returns the remaining changes of a write that {@link #wasNotDone}. In a sharded cluster, other shards may have
     * applied their parts.
     */
    public static Write.Builder rest(Write write, Failure forgotten) {
        Set<ByteString> done = Set.copyOf(forgotten.getDoneKeysList());
        return write.toBuilder()
                .clearChanges()
                .addAllChanges(write.getChangesList().stream()
                        .filter(change -> !done.contains(change.getKey()))
                        .toList());
    }

    /** Returns the sequence number for a new write: 1 for the first, then consecutive. */
    synchronized long next() {
        unanswered.add(++last);
        return last;
    }

    /** Marks a write as completed; the client will not retry it. */
    public synchronized void answered(long number) {
        unanswered.remove(number);
    }

    /** Returns the lowest unacknowledged sequence number. The server may discard the results of lower ones. */
    synchronized long waitingFrom() {
        return unanswered.isEmpty() ? last + 1 : unanswered.first();
    }
}
