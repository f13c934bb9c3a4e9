package kvstore.net;

import java.util.List;
import kvstore.net.v1.WatchReply;

/**
 * A batch of events from a {@link Watch}. Immutable.
 *
 * <p>To maintain a local cache: clear it on a {@link #isReset reset}, apply the {@link #events}, and use it once {@link
 * #isReady} has returned true.
 */
public final class WatchNews {
    private final WatchReply reply;
    private final List<WatchEvent> events;

    public WatchNews(WatchReply reply) {
        this.reply = reply;
        this.events = reply.getEventsList().stream().map(WatchEvent::new).toList();
    }

    /** Whether all earlier events are obsolete. All current entries follow, each as a put, until {@link #isReady}. */
    public boolean isReset() {
        return reply.getReset();
    }

    /** Returns the changes in order. The changes that one update makes in one shard are in the same list. */
    public List<WatchEvent> events() {
        return events;
    }

    /** Whether this batch completes the listing of the current entries. */
    public boolean isReady() {
        return reply.getReady();
    }

    /**
     * Whether the watch covers several shards, so that the events so far may include only a part of an atomic write.
     * Always false while the listing of the current entries is incomplete.
     */
    public boolean spansShards() {
        return reply.getCursor().getRevisionsCount() > 1;
    }

    public boolean isEmpty() {
        return !isReset() && !isReady() && events.isEmpty();
    }

    WatchReply message() {
        return reply;
    }

    @Override
    public String toString() {
        return (isReset() ? "reset " : "") + events + (isReady() ? " ready" : "");
    }
}
