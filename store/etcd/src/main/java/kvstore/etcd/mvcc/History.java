package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import kvstore.etcd.mvcc.Locations.Position;
import kvstore.etcd.mvcc.Locations.Run;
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

    /** The heap size at which a page ends within a revision, if its reader allows that. */
    private static final int SPLIT_BYTES = 2 << 20;

    /** A key with more new versions than this is left to a scan, which watches can share. */
    private static final int MAX_CHAIN_LENGTH = 8;

    private final MvccKeys keys;
    private final KeySpan span;
    private final boolean withPrevious;
    private final boolean maySplit;
    private final List<Event> events = new ArrayList<>();
    private long eventBytes;
    private long scannedBytes;
    private long scanning;
    private long through;
    private int resumeIndex;
    private boolean isFull;

    /**
     * Events in order.
     *
     * @param through the last revision that was examined completely
     * @param resumeIndex 0, unless the page ends within the next revision: then the index of its first unread change
     */
    public record Page(List<Event> events, long through, int resumeIndex) {
        public Page(List<Event> events, long through) {
            this(events, through, 0);
        }

        public boolean isSplit() {
            return resumeIndex > 0;
        }

        /** Returns the serialized size of the events. */
        public long bytes() {
            long bytes = 0;
            for (Event event : events) {
                bytes += event.getSerializedSize();
            }
            return bytes;
        }
    }

    private History(MvccKeys keys, KeySpan span, boolean withPrevious, boolean maySplit, long through) {
        this.keys = keys;
        this.span = span;
        this.withPrevious = withPrevious;
        this.maySplit = maySplit;
        this.through = through;
    }

    /** Returns whether all events from a revision on can still be read. True for a moment after a compaction. */
    public static boolean isComplete(MvccKeys keys, long from) {
        KeySpaceState state = keys.state();
        return from > state.getGcRevision() || (from == state.getGcRevision() && state.getGcPosition() == 0);
    }

    /** Throws {@link EtcdError#COMPACTED} unless the history is {@linkplain #isComplete complete} from a revision on. */
    public static void requireComplete(MvccKeys keys, long from) {
        if (!isComplete(keys, from)) {
            throw EtcdError.COMPACTED.exception();
        }
    }

    /**
     * Reads the next events of a span, in whole revisions.
     *
     * @param from the first revision; the history must be {@linkplain #isComplete complete} from there
     */
    public static Page read(MvccKeys keys, KeySpan span, long from, boolean withPrevious) throws IOException {
        Locations all = Locations.all(from, Math.max(keys.revision(), from - 1));
        return read(keys, span, all, new Position(from, 0), withPrevious, false);
    }

    /**
     * Reads the next events of a span from known locations. A page that starts within a revision has no later one.
     *
     * @param maySplit whether the page may end within a large revision
     * @throws EtcdException if one of the changes has been compacted
     */
    public static Page read(
            MvccKeys keys, KeySpan span, Locations locations, Position from, boolean withPrevious, boolean maySplit)
            throws IOException {
        long through = from.index() > 0 ? from.revision() : locations.through();
        History history = new History(keys, span, withPrevious, maySplit, through);
        for (Run run : locations.runs()) {
            Position start = run.start().isBefore(from) ? from : run.start();
            if (!history.isFull && start.isBefore(run.end())) {
                history.addAll(start, run.end());
            }
        }
        return new Page(history.events, history.through, history.resumeIndex);
    }

    private void addAll(Position start, Position end) throws IOException {
        requireComplete(keys, start.revision());
        byte[] first = storedKey(start);
        if (end.revision() == start.revision() && end.index() == start.index() + 1) {
            // A scan would seek in every level, whereas a get stops at the first hit and uses the Bloom filters.
            byte[] stored = keys.records().get(first);
            isFull = stored != null && !add(first, stored);
            return;
        }
        keys.records().scan(first, storedKey(end), (key, stored) -> {
            isFull = !add(key, stored);
            return !isFull;
        });
    }

    private static byte[] storedKey(Position position) {
        return StoredKeys.change(position.revision(), position.index());
    }

    /** Visits the changed keys of the next revisions in constant memory, and returns the last of those revisions. */
    public static long scanKeys(MvccKeys keys, long from, BiConsumer<ByteString, Position> visitor) throws IOException {
        requireComplete(keys, from);
        History history = new History(keys, KeySpan.ALL, false, false, keys.revision());
        keys.records().scan(StoredKeys.change(from, 0), StoredKeys.change(keys.revision() + 1, 0), (key, stored) -> {
            if (!history.admit(key, stored)) {
                return false;
            }
            KeyChange change = MvccKeys.parseChange(stored);
            visitor.accept(change.getKey(), Position.of(change.getCurrent()));
            return true;
        });
        return history.through;
    }

    /** Locates the changes from a revision on without a scan, if the span is one key that has few of them. */
    public static Optional<Locations> locate(MvccKeys keys, KeySpan span, long from) throws IOException {
        requireComplete(keys, from);
        if (!span.isSingleKey()) {
            return Optional.empty();
        }
        List<Run> runs = new ArrayList<>();
        for (KeyVersion version = keys.head(span.key());
                version.getModRevision() >= from;
                version = keys.change(version).getPrevious()) {
            if (runs.size() == MAX_CHAIN_LENGTH) {
                return Optional.empty();
            }
            Position position = Position.of(version);
            runs.add(0, Run.inclusive(position, position));
        }
        return Optional.of(new Locations(runs, keys.revision()));
    }

    /** Counts a change as scanned, or returns false if the page ends before its revision. */
    private boolean admit(byte[] key, byte[] stored) {
        long revision = StoredKeys.number(key, 0);
        if (revision != scanning && (eventBytes >= PAGE_BYTES || scannedBytes >= MAX_SCANNED_BYTES)) {
            through = Math.min(through, revision - 1);
        }
        scanning = revision;
        scannedBytes += Budget.OBJECT_BYTES + stored.length;
        return revision <= through;
    }

    private boolean add(byte[] key, byte[] stored) throws IOException {
        if (!admit(key, stored)) {
            return false;
        }
        KeyChange change = MvccKeys.parseChange(stored);
        if (span.contains(change.getKey())) {
            if (maySplit && eventBytes + (long) Budget.OBJECT_BYTES * events.size() >= SPLIT_BYTES) {
                through = scanning - 1;
                resumeIndex = change.getCurrent().getPosition();
                return false;
            }
            Event event = eventOf(change);
            events.add(event);
            eventBytes += event.getSerializedSize();
        }
        return true;
    }

    private Event eventOf(KeyChange change) throws IOException {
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
    }
}
