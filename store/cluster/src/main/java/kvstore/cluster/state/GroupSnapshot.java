package kvstore.cluster.state;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.cluster.v1.Progress;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;
import org.jspecify.annotations.Nullable;

/** A point-in-time view of a group's key-value pairs, without its metadata records. */
public final class GroupSnapshot implements VersionedSnapshot {
    private final Snapshot stored;
    private final SlotRange slots;
    private final Progress progress;

    /** The snapshot's logical time. Keys expired by then are hidden, even if they are still stored. */
    private final long clockMillis;

    /** The time from which the remaining TTLs are measured. */
    private final long ttlClockMillis;

    /** That time by the machine's clock. Deadlines count from it, so that a slow reader does not postpone them. */
    private final Instant taken = Instant.now();

    /** @param progress the group's progress at the time of the snapshot */
    GroupSnapshot(Snapshot stored, SlotRange slots, Progress progress) {
        this(stored, slots, progress, progress.getClockMillis());
    }

    private GroupSnapshot(Snapshot stored, SlotRange slots, Progress progress, long ttlClockMillis) {
        this.stored = stored;
        this.slots = slots;
        this.progress = progress;
        this.clockMillis = ExpiryIndex.expiryMillis(progress);
        this.ttlClockMillis = ttlClockMillis;
    }

    /**
     * Returns a replacement for this snapshot that measures TTLs from the leader's current time, as a get does. The time
     * of the last log entry can be a second behind. It still decides which keys have expired.
     */
    public GroupSnapshot withTtlsFrom(long nowMillis) {
        return new GroupSnapshot(stored, slots, progress, Math.max(ttlClockMillis, nowMillis));
    }

    /** Returns the number of slots that the group owned at the time of the snapshot. */
    public int slotCount() {
        return slots.count();
    }

    /** Returns the last revision included in the snapshot. */
    public long revision() {
        return progress.getRevision();
    }

    @Override
    public List<ReadPoint> readPoints() {
        return List.of(ReadPoint.newBuilder()
                .setFirstSlot(slots.first())
                .setSlots(slots.count())
                .setRevision(revision())
                .setLogIndex(slots.isAll() ? 0 : progress.getIndex())
                .setPrepared(progress.getPrepared() > 0)
                .setClockMillis(ttlClockMillis)
                .build());
    }

    /** Maps a range of user keys to the range of stored keys. */
    static KeyRange stored(KeyRange range) {
        byte[] from = range.from();
        byte[] to = range.to();
        return KeyRange.of(
                from == null ? new byte[] {StoredEntry.ENTRY} : StoredEntry.key(from),
                to == null ? StoredEntry.afterAllKeys() : StoredEntry.key(to));
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        StoredEntry entry = live(key);
        return entry == null ? null : entry.copyOfValue();
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        StoredEntry entry = live(key);
        if (entry == null) {
            return null;
        }
        Optional<Duration> timeToLive = entry.timeToLive(ttlClockMillis);
        return new Entry(entry.copyOfValue(), timeToLive.map(taken::plus), timeToLive);
    }

    private @Nullable StoredEntry live(byte[] key) throws IOException {
        Limits.checkKey(key);
        byte[] storedKey = StoredEntry.key(key);
        // A key that is too long for the store has never been written.
        boolean possible = storedKey.length <= Limits.MAX_KEY_BYTES && slots.hasStored(storedKey);
        byte[] value = possible
                ? whileOpen(() -> Optional.ofNullable(stored.get(storedKey))).orElse(null)
                : null;
        StoredEntry entry = value == null ? null : StoredEntry.of(value);
        return entry == null || entry.isExpired(clockMillis) ? null : entry;
    }

    @Override
    public GroupCursor scan(KeyRange range) throws IOException {
        return over(whileOpen(() -> stored.scan(stored(range))));
    }

    @Override
    public GroupCursor scanReverse(KeyRange range) throws IOException {
        return over(whileOpen(() -> stored.scanReverse(stored(range))));
    }

    private GroupCursor over(Cursor records) {
        return new GroupCursor(records, slots, clockMillis, ttlClockMillis, taken, progress.getFirstRevision());
    }

    /** A read of the underlying store. */
    interface Read<T> {
        T run() throws IOException;
    }

    /** Reports a closed store as a lost snapshot, which clients retry. A replica closes its store when it moves. */
    static <T> T whileOpen(Read<T> read) throws IOException {
        try {
            return read.run();
        } catch (IllegalStateException closed) {
            RefusedException gone = new RefusedException(
                    Reason.SNAPSHOT_GONE,
                    "the replica that held this snapshot has moved or stopped; open a new snapshot");
            gone.initCause(closed);
            throw gone;
        }
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
