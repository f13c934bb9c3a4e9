package kvstore.net;

import kvstore.net.v1.Event;
import org.jspecify.annotations.Nullable;

/** A change of an entry. Immutable. */
public final class WatchEvent {
    private final Event event;

    WatchEvent(Event event) {
        this.event = event;
    }

    /** The kind of a change. */
    public enum Kind {
        PUT,
        DELETE,
        /** The entry has expired. */
        EXPIRE
    }

    public Kind kind() {
        return switch (event.getKind()) {
            case PUT, UNRECOGNIZED -> Kind.PUT;
            case DELETE -> Kind.DELETE;
            case EXPIRE -> Kind.EXPIRE;
        };
    }

    public byte[] key() {
        return event.getKey().toByteArray();
    }

    /** The value of a put; otherwise {@code null}. */
    public byte @Nullable [] value() {
        return kind() == Kind.PUT ? event.getValue().toByteArray() : null;
    }

    /** Returns the revision of this change. For a put, this is also the entry's version. */
    public long version() {
        return event.getVersion();
    }

    /** Omits the value, because the string may be logged. */
    @Override
    public String toString() {
        return kind() + " " + Slots.text(event.getKey()) + ", version " + version();
    }
}
