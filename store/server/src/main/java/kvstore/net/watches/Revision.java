package kvstore.net.watches;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.net.v1.Change;
import kvstore.net.v1.Event;
import kvstore.net.v1.Write;

/** One decoded revision of the change history: a write, or the expiry of one key. */
public final class Revision {
    private final long number;
    private final boolean expiry;

    /** The expired key; empty for a write. */
    private final ByteString expired;

    private final List<Change> changes;

    /** @param bytes must not be modified afterwards */
    Revision(long number, boolean expiry, byte[] bytes, int offset, int length) {
        this.number = number;
        this.expiry = expiry;
        this.expired = expiry ? ByteString.copyFrom(bytes, offset, length) : ByteString.EMPTY;
        this.changes = expiry ? List.of() : changes(bytes, offset, length);
    }

    private static List<Change> changes(byte[] bytes, int offset, int length) {
        try {
            return Write.parser().parseFrom(bytes, offset, length).getChangesList().stream()
                    .filter(change -> change.getKind() != Change.Kind.TOUCH)
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e); // this process serialized the bytes
        }
    }

    /** Returns the revision number, which is the new version of the changed keys. */
    public long number() {
        return number;
    }

    /** Returns the changed keys. A key that was changed twice appears twice. */
    public List<ByteString> keys() {
        return expiry ? List.of(expired) : changes.stream().map(Change::getKey).toList();
    }

    /** Returns one event per changed key, with its final state. */
    public List<Event> events() {
        if (expiry) {
            return List.of(Event.newBuilder()
                    .setKind(Event.Kind.EXPIRE)
                    .setKey(expired)
                    .setVersion(number)
                    .build());
        }
        Map<ByteString, Event> events = new LinkedHashMap<>();
        changes.forEach(change -> events.put(change.getKey(), event(change)));
        return List.copyOf(events.values());
    }

    private Event event(Change change) {
        boolean deleted = change.getKind() == Change.Kind.DELETE;
        return Event.newBuilder()
                .setKind(deleted ? Event.Kind.DELETE : Event.Kind.PUT)
                .setKey(change.getKey())
                .setValue(deleted ? ByteString.EMPTY : change.getValue())
                .setVersion(number)
                .build();
    }
}
