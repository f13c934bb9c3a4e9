package kvstore.etcd.mvcc;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeySpaceState;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.Event;

/** Reads the changes of consecutive revisions as watch events. */
public final class History {
    /** The size at which a page ends, after its current revision. */
    public static final int PAGE_BYTES = 128 << 10;

    /** Ends a page of a watch that few changes match, so that one read does not occupy a thread for long. */
    private static final int MAX_SCANNED_BYTES = 8 << 20;

    private final MvccKeys keys;
    private final KeySpan span;
    private final boolean withPrevious;
    private final List<Event> events = new ArrayList<>();
    private long eventBytes;
    private long scannedBytes;
    private long scanning;
    private long through;

    /**
     * The events of whole revisions, in order.
     *
     * @param through the last revision that was examined
     */
    public record Page(List<Event> events, long through) {
        /** Returns the serialized size of the events. */
        public long bytes() {
            long bytes = 0;
            for (Event event : events) {
                bytes += event.getSerializedSize();
            }
            return bytes;
        }
    }

    private History(MvccKeys keys, KeySpan span, boolean withPrevious) {
        this.keys = keys;
        this.span = span;
        this.withPrevious = withPrevious;
        this.through = keys.revision();
    }

    /** Returns whether all events from a revision on can still be read. True for a moment after a compaction. */
    public static boolean isComplete(MvccKeys keys, long from) {
        KeySpaceState state = keys.state();
        return from > state.getGcRevision() || (from == state.getGcRevision() && state.getGcPosition() == 0);
    }

    /**
     * Reads the next events of a span.
     *
     * @param from the first revision; the history must be {@linkplain #isComplete complete} from there
     */
    public static Page read(MvccKeys keys, KeySpan span, long from, boolean withPrevious) throws IOException {
        if (!isComplete(keys, from)) {
            throw EtcdError.COMPACTED.exception();
        }
        History history = new History(keys, span, withPrevious);
        keys.records()
                .scan(
                        StoredKeys.change(from, 0),
                        StoredKeys.change(Math.max(from, keys.revision() + 1), 0),
                        history::add);
        return new Page(history.events, Math.max(history.through, from - 1));
    }

    private boolean add(byte[] key, byte[] stored) throws IOException {
        long revision = StoredKeys.number(key, 0);
        if (revision != scanning && (eventBytes >= PAGE_BYTES || scannedBytes >= MAX_SCANNED_BYTES)) {
            through = revision - 1;
            return false;
        }
        scanning = revision;
        scannedBytes += Budget.OBJECT_BYTES + stored.length;
        KeyChange change = MvccKeys.parseChange(stored);
        if (span.contains(change.getKey())) {
            Event event = eventOf(change);
            events.add(event);
            eventBytes += event.getSerializedSize();
        }
        return true;
    }

    private Event eventOf(KeyChange change) throws IOException {
        // exercise week12/events
        KeyVersion current = change.getCurrent();
        Event.Builder event = Event.newBuilder()
                .setType(MvccKeys.isLive(current) ? Event.EventType.PUT : Event.EventType.DELETE)
                .setKv(keys.keyValue(change.getKey(), current, change.getValue()));
        if (withPrevious && current.getCreateRevision() != current.getModRevision()) {
            KeyVersion previous = keys.versionAt(change.getPrevious(), current.getModRevision() - 1);
            if (MvccKeys.isLive(previous)) {
                event.setPrevKv(keys.keyValue(change.getKey(), previous, keys.value(previous)));
            }
        }
        return event.build();
        // exercise ends
    }
}
