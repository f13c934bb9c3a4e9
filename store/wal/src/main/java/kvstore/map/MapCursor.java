package kvstore.map;

import java.lang.ref.Reference;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.clock.ReadTime;
import org.jspecify.annotations.Nullable;

/** A cursor over the map at a pinned sequence number. Keys inserted later have no version that old and are skipped. */
final class MapCursor implements Cursor {
    private final Iterator<Map.Entry<byte[], VersionedMap.Version>> chains;
    private final long sequence;
    private final ReadTime time;
    private final Runnable checkOpen;
    private final SequencePin pin;

    private byte @Nullable [] key;
    private byte @Nullable [] value;
    private int headerBytes;
    private boolean closed;

    MapCursor(
            Iterator<Map.Entry<byte[], VersionedMap.Version>> chains,
            long sequence,
            ReadTime time,
            Runnable checkOpen,
            SequencePin pin) {
        this.chains = chains;
        this.sequence = sequence;
        this.time = time;
        this.checkOpen = checkOpen;
        this.pin = pin;
    }

    @Override
    public boolean next() {
        try {
            return advance();
        } finally {
            Reference.reachabilityFence(pin); // even in the last call of a cursor that is never closed
        }
    }

    private boolean advance() {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        checkOpen.run();
        while (chains.hasNext()) {
            Map.Entry<byte[], VersionedMap.Version> entry = chains.next();
            VersionedMap.Version version = entry.getValue().asOf(sequence);
            byte[] stored = version == null ? null : version.value();
            headerBytes = stored == null ? ReadTime.EXPIRED : time.headerBytes(stored, 0, stored.length);
            if (headerBytes != ReadTime.EXPIRED) {
                key = entry.getKey();
                value = stored;
                return true;
            }
        }
        key = null;
        value = null;
        return false;
    }

    @Override
    public byte[] key() {
        return current(key).clone();
    }

    @Override
    public byte[] value() {
        byte[] stored = current(value);
        return headerBytes == 0 ? stored.clone() : Arrays.copyOfRange(stored, headerBytes, stored.length);
    }

    @Override
    public Optional<Duration> timeToLive() {
        return time.timeToLive(current(value), 0, headerBytes);
    }

    @Override
    public Optional<Instant> expiry() {
        return time.expiry(current(value), 0, headerBytes);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            key = null;
            value = null;
            pin.close();
        }
    }

    private byte[] current(byte @Nullable [] part) {
        checkOpen.run();
        if (part == null) {
            throw new IllegalStateException("the cursor is not on an entry: call next() first");
        }
        return part;
    }
}
