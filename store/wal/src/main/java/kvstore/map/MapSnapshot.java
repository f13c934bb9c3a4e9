package kvstore.map;

import java.util.Objects;
import java.util.function.Supplier;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.base.LeakDetector;
import kvstore.clock.ReadTime;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** A snapshot of the map at a pinned sequence number. */
final class MapSnapshot implements Snapshot {
    private final VersionedMap map;
    private final Runnable checkStoreOpen;
    private final long moment;
    private final ReadTime time;
    private final LeakDetector leaks;
    private final SequencePin pin;

    MapSnapshot(VersionedMap map, Supplier<ReadTime> clock, Runnable checkStoreOpen, LeakDetector leaks) {
        this.map = map;
        this.checkStoreOpen = checkStoreOpen;
        MapReadPoint point = MapReadPoint.capture(map, clock);
        this.moment = point.sequence();
        this.time = point.time();
        this.leaks = leaks;
        this.pin = new SequencePin(map, moment, leaks);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return get(key, null);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) {
        return time.value(stored(key, trace), trace);
    }

    @Override
    public @Nullable Entry find(byte[] key) {
        return time.entry(stored(key, null));
    }

    private byte @Nullable [] stored(byte[] key, @Nullable Trace trace) {
        Limits.checkKey(key);
        checkOpen();
        MapSteps.begins(trace);
        VersionedMap.Version version = map.at(key, moment);
        checkOpen(); // a concurrent close may have unlinked the snapshot's versions before they were read
        return MapSteps.answer(version, trace);
    }

    @Override
    public Cursor scan(KeyRange range) {
        return scan(range, null);
    }

    @Override
    public Cursor scanReverse(KeyRange range) {
        return scanReverse(range, null);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) {
        return MapSteps.cursor(openCursor(range, false), trace);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) {
        return MapSteps.cursor(openCursor(range, true), trace);
    }

    /** Returns whether this is a snapshot of the map, and the map has had no write since. */
    boolean isLatestOf(VersionedMap current) {
        return map == current && moment == map.visibleSequence();
    }

    @Override
    public void close() {
        pin.close();
    }

    private Cursor openCursor(KeyRange range, boolean descending) {
        Objects.requireNonNull(range, "range");
        checkOpen();
        map.pinAgain(moment); // a cursor may be used after its snapshot was closed
        try {
            checkOpen(); // a close before the second pin may have unlinked the snapshot's versions
        } catch (IllegalStateException e) {
            map.unpin(moment);
            throw e;
        }
        return new MapCursor(
                map.chains(range, descending).entrySet().iterator(),
                moment,
                time,
                checkStoreOpen,
                new SequencePin(map, moment, leaks));
    }

    private void checkOpen() {
        if (pin.isClosed()) {
            throw new IllegalStateException("the snapshot is closed");
        }
        checkStoreOpen.run();
    }
}
