package kvstore.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import kvstore.KeyRange;
import kvstore.codec.OperationCursor;
import org.jspecify.annotations.Nullable;

/**
 * A multi-version (MVCC) sorted map in memory. Each key has a chain of versions ordered by sequence number, newest
 * first. A reader uses the first version at or below its own sequence number.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>Versions newer than {@link #visibleSequence} belong to a batch that is being applied, and readers ignore them.
 *   <li>A chain holds the newest version and every older version that is visible at a pinned sequence number (see
 *       {@link PinnedSequences}). Other versions are unlinked when the next batch is published.
 *   <li>A key whose chain would consist only of a tombstone is removed from the map.
 * </ol>
 *
 * <p>A superseded version is tracked under a single pinned sequence number, the newest at which it is visible. When
 * that one is unpinned, the version moves to the next older pinned sequence number at which it is visible. A put
 * therefore checks one pinned sequence number, however many there are. ZFS finds the blocks freed by a deleted snapshot
 * in the same way.
 *
 * <p><b>Threads.</b> Single writer; concurrent reads are lock-free.
 */
final class VersionedMap {
    /** Measured heap overhead per entry: the map node, the version and two array headers. */
    private static final int ENTRY_OVERHEAD_BYTES = 104;

    private final ConcurrentNavigableMap<byte[], Version> entries =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private final PinnedSequences moments = new PinnedSequences();

    /** Versions superseded since the last {@link #publish}. */
    private final List<Hidden> hidden = new ArrayList<>();

    /** Superseded versions still in use, keyed by the newest pinned sequence number at which each is visible. */
    private final Map<Long, List<Hidden>> kept = new HashMap<>();

    private volatile long visibleSequence;
    private volatile long liveEntries;
    private volatile long livePayloadBytes;

    /** A version that has been superseded by a newer version of its key. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Hidden(byte[] key, Version version) {}

    /** One version of a key. A {@code null} value is a tombstone. */
    static final class Version {
        private final long sequence;
        private final byte @Nullable [] value;
        private volatile @Nullable Version older;

        /** Accessed only by the writer thread. */
        private @Nullable Version newer;

        Version(long sequence, byte @Nullable [] value, @Nullable Version older) {
            this.sequence = sequence;
            this.value = value;
            this.older = older;
        }

        /**
         * Returns the newest version in this chain at or below the sequence number, or {@code null} if there is none.
         */
        @Nullable
        Version asOf(long sequence) {
            Version version = this;
            while (version != null && version.sequence > sequence) {
                version = version.older;
            }
            return version;
        }

        long sequence() {
            return sequence;
        }

        byte @Nullable [] value() {
            return value;
        }
    }

    /**
     * Applies a batch. It becomes visible when {@link #publish} is called with the sequence number of its last
     * operation.
     */
    void apply(long firstSequence, OperationCursor operations) {
        long sequence = firstSequence;
        while (operations.next()) {
            byte[] value = switch (operations.kind()) {
                case PUT -> operations.value();
                case DELETE -> null;
                case DELETE_RANGE -> throw operations.kind().unsupported();
            };
            set(operations.key(), value, sequence++);
        }
    }

    /**
     * Makes all operations up to {@code lastSequence} visible, and unlinks the versions that no reader can see any
     * more.
     */
    void publish(long lastSequence) {
        long before = visibleSequence;
        visibleSequence = lastSequence;
        if (!hidden.isEmpty()) { // inserts of new keys supersede nothing
            keepWhatIsSeen(hidden, before);
            hidden.clear();
        }
        for (long moment : moments.takeUnpinned()) {
            List<Hidden> versions = kept.remove(moment);
            if (versions != null) {
                keepWhatIsSeen(versions, moment);
            }
        }
    }

    /** @param latest none of the versions is visible at a higher sequence number */
    private void keepWhatIsSeen(List<Hidden> versions, long latest) {
        long moment = moments.newestUpTo(latest);
        for (Hidden one : versions) {
            if (one.version().sequence <= moment) {
                kept.computeIfAbsent(moment, key -> new ArrayList<>()).add(one);
            } else {
                unlink(one);
            }
        }
    }

    /** Keeps the version's {@code older} link, so a reader positioned on it can still reach the older versions. */
    private void unlink(Hidden one) {
        Version version = one.version();
        Version newer = Objects.requireNonNull(version.newer);
        Version older = version.older;
        newer.older = older;
        if (older != null) {
            older.newer = newer;
        }
        version.newer = null; // a dead object in the old generation must not keep younger garbage alive
        if (older == null && newer.value == null && newer.newer == null) {
            entries.remove(one.key(), newer);
        }
    }

    /**
     * Updates the statistics with {@link #count}, and adds a version at the front of the key's chain, linked in both
     * directions. The replaced version joins {@link #hidden}. A null value is a delete; an absent key needs none.
     */
    private void set(byte[] key, byte @Nullable [] value, long sequence) {
        Version newest = entries.get(key);
        count(key, newest == null ? null : newest.value, value);
        if (newest == null && value == null) {
            return;
        }
        Version version = new Version(sequence, value, newest);
        entries.put(key, version);
        if (newest != null) {
            newest.newer = version;
            hidden.add(new Hidden(key, newest));
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // single writer
    private void count(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
        if (before != null) {
            liveEntries--;
            livePayloadBytes -= key.length + before.length;
        }
        if (after != null) {
            liveEntries++;
            livePayloadBytes += key.length + after.length;
        }
    }

    /**
     * Removes expired entries without using a sequence number, since readers cannot observe the removal. Skips entries
     * that have been modified since they were collected. Removes nothing if the current sequence number is pinned,
     * because that reader may have started before the entries expired.
     */
    void removeExpired(List<Map.Entry<byte[], Version>> expired) {
        long present = visibleSequence;
        if (moments.newestUpTo(present) == present) {
            return;
        }
        for (Map.Entry<byte[], Version> entry : expired) {
            if (entries.get(entry.getKey()) == entry.getValue()) {
                set(entry.getKey(), null, present);
            }
        }
        publish(present);
    }

    /** Returns the latest visible version of the key, or {@code null} if there is none. */
    @Nullable
    Version newest(byte[] key) {
        while (true) {
            long sequence = visibleSequence;
            Version newest = entries.get(key);
            Version version = newest == null ? null : newest.asOf(sequence);
            // A concurrent publish may have unlinked the version that was visible at this sequence number, so that the
            // lookup found a stale one. In that case visibleSequence has advanced, and a retry finds the newer version.
            if (version == newest || visibleSequence == sequence) {
                return version;
            }
        }
    }

    /** Returns the version of the key at a pinned sequence number, or {@code null} if there is none. */
    @Nullable
    Version at(byte[] key, long sequence) {
        Version newest = entries.get(key);
        return newest == null ? null : newest.asOf(sequence);
    }

    /** Pins and returns the current sequence number. The versions visible at it are retained until {@link #unpin}. */
    long pin() {
        return moments.pin(() -> visibleSequence);
    }

    /** Adds another pin to a sequence number that is already pinned. */
    void pinAgain(long sequence) {
        moments.pin(() -> sequence);
    }

    void unpin(long sequence) {
        moments.unpin(sequence);
    }

    /** Returns a live view of the keys in the range and their version chains. */
    ConcurrentNavigableMap<byte[], Version> chains(KeyRange range, boolean descending) {
        byte[] from = range.from();
        byte[] to = range.to();
        ConcurrentNavigableMap<byte[], Version> part = entries;
        if (from != null) {
            part = part.tailMap(from, true);
        }
        if (to != null) {
            part = part.headMap(to, false);
        }
        return descending ? part.descendingMap() : part;
    }

    long visibleSequence() {
        return visibleSequence;
    }

    long liveEntries() {
        return liveEntries;
    }

    /** Returns the total size of the live keys and values. */
    long livePayloadBytes() {
        return livePayloadBytes;
    }

    /** Estimates the heap usage of the live entries. */
    long memoryBytes() {
        return livePayloadBytes + liveEntries * ENTRY_OVERHEAD_BYTES;
    }

    /** Returns the number of pins held by snapshots and cursors. */
    int pinned() {
        return moments.count();
    }
}
