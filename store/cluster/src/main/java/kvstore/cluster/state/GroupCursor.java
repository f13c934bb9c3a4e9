package kvstore.cluster.state;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kvstore.Cursor;
import org.jspecify.annotations.Nullable;

/** A cursor over a group's key-value pairs that skips expired keys and keys of other shards. */
public final class GroupCursor implements Cursor {
    private final Cursor stored;
    private final SlotRange slots;
    private final long clockMillis;
    private final long ttlClockMillis;
    private final Instant taken;
    private final long firstRevision;
    private @Nullable StoredEntry current;

    /** Kept with the value, because the store may close between two calls. */
    private byte[] storedKey = {};

    GroupCursor(
            Cursor stored, SlotRange slots, long clockMillis, long ttlClockMillis, Instant taken, long firstRevision) {
        this.stored = stored;
        this.slots = slots;
        this.clockMillis = clockMillis;
        this.ttlClockMillis = ttlClockMillis;
        this.taken = taken;
        this.firstRevision = firstRevision;
    }

    @Override
    public boolean next() throws IOException {
        return GroupSnapshot.whileOpen(this::nextLive);
    }

    private boolean nextLive() throws IOException {
        do {
            current = nextOwn() ? StoredEntry.of(stored.value()) : null;
        } while (current != null && current.isExpired(clockMillis));
        return current != null;
    }

    private boolean nextOwn() throws IOException {
        while (stored.next()) {
            storedKey = stored.key();
            if (slots.isAll() || slots.hasStored(storedKey)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public byte[] key() {
        return StoredEntry.userKey(current == null ? stored.key() : storedKey);
    }

    @Override
    public byte[] value() {
        return current == null ? stored.value() : current.copyOfValue(); // unpositioned: the store's cursor throws
    }

    /** Measured from the time of the snapshot. */
    @Override
    public Optional<Duration> timeToLive() {
        return current == null ? Optional.empty() : current.timeToLive(ttlClockMillis);
    }

    @Override
    public Optional<Instant> expiry() {
        return timeToLive().map(taken::plus);
    }

    /** Returns the version of the current key. */
    public long version() {
        if (current == null) {
            throw new IllegalStateException("the cursor is not on an entry: call next() first");
        }
        return current.since(firstRevision).version();
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
