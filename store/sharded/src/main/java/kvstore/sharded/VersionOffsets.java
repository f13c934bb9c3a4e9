package kvstore.sharded;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import kvstore.net.Slots;

/**
 * Per-slot offsets that are added to one server's versions. Each server assigns versions independently, based on its
 * own clock. The offsets keep a slot's versions increasing when the slot arrives from another server; see {@link
 * VersionHandover}.
 *
 * <p><b>Format.</b> The byte 1, followed by a zlib stream with one signed 64-bit number per slot. If a server has no
 * stored offsets, all are zero.
 *
 * <p><b>Threads.</b> Thread-safe as long as {@link #set} is not called.
 */
final class VersionOffsets {
    private static final int FORMAT = 1;
    private static final int BYTES = Slots.COUNT * Long.BYTES;

    /** A version that matches no entry on any server. */
    private static final long NEVER = Long.MAX_VALUE;

    private final ByteBuffer offsets;

    private VersionOffsets(byte[] offsets) {
        this.offsets = ByteBuffer.wrap(offsets);
    }

    static VersionOffsets read(Shard shard) throws IOException {
        byte[] stored = shard.store().get(ReservedKeys.versions());
        if (stored == null) {
            return new VersionOffsets(new byte[BYTES]);
        }
        InputStream bytes = new ByteArrayInputStream(stored);
        int format = bytes.read();
        try (InputStream unpacked = new InflaterInputStream(bytes)) {
            byte[] offsets = format == FORMAT ? unpacked.readNBytes(BYTES + 1) : new byte[0];
            if (offsets.length != BYTES) {
                throw new IOException("a server has version offsets in a format that this version does not know; use a"
                        + " newer one: format=" + format);
            }
            return new VersionOffsets(offsets);
        }
    }

    byte[] bytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(FORMAT);
        try (OutputStream packed = new DeflaterOutputStream(bytes)) {
            packed.write(offsets.array());
        }
        return bytes.toByteArray();
    }

    long of(int slot) {
        return offsets.getLong(slot * Long.BYTES);
    }

    void set(int slot, long offset) {
        offsets.putLong(slot * Long.BYTES, offset);
    }

    /** Converts a server's version to the version that clients see. 0, which denotes an absent key, is unchanged. */
    long shown(int slot, long atServer) {
        return atServer == 0 ? 0 : atServer + of(slot);
    }

    /**
     * The inverse of {@link #shown}. A version from before the slot arrived maps to {@link #NEVER}, and must not become
     * 0.
     */
    long atServer(int slot, long shown) {
        if (shown == 0) {
            return 0;
        }
        return shown > of(slot) ? shown - of(slot) : NEVER;
    }
}
