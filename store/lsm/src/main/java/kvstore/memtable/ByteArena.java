package kvstore.memtable;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import kvstore.base.LargeBuffers;
import kvstore.codec.Varint;

/**
 * An arena of values, each prefixed with its length as a varint. Values are immutable and need no atomic access: the
 * index publishes them together with their address (see the threading notes of {@link IntArena}).
 */
final class ByteArena extends Arena {
    private static final int FULL_SHIFT = Integer.numberOfTrailingZeros(FULL_CHUNK_BYTES);
    private static final int LINE_BYTES = 64;
    private static final int FIRST_LEADING_ZEROS = Integer.numberOfLeadingZeros(FIRST_CHUNK_BYTES);
    private static final ChunkPool<byte[]> POOL = new ChunkPool<>(FULL_CHUNK_BYTES - HEADER_BYTES);

    private byte[][] chunks = new byte[SMALL_CHUNKS][];

    ByteArena() {
        super(Byte.BYTES);
    }

    /** Copies a value into the arena and returns its address. */
    int add(byte[] value, int offset, int length) {
        int address = allocate(Varint.size(length) + length);
        byte[] chunk = chunk(address);
        int start = Varint.put(chunk, index(address), length);
        System.arraycopy(value, offset, chunk, start, length);
        return address;
    }

    /** Returns a copy of the value at an address. */
    byte[] get(int address) {
        byte[] chunk = chunk(address);
        int index = index(address);
        int length = Varint.get(chunk, index, chunk.length);
        int start = index + Varint.size(length);
        return LargeBuffers.copyValue(chunk, start, length);
    }

    /** Prefetches the first two cache lines of a value by reading a byte from each. */
    int fetch(int address) {
        byte[] chunk = chunk(address);
        int index = index(address);
        return chunk[index] + chunk[Math.min(index + LINE_BYTES, chunk.length - 1)];
    }

    /** Returns the chunk that contains an address. */
    byte[] chunk(int address) {
        return chunks[slot(address)];
    }

    /** Returns the index of an address within its chunk. */
    static int index(int address) {
        return address >>> FULL_SHIFT == 0
                ? address - Integer.highestOneBit(address)
                : address & (FULL_CHUNK_BYTES - 1);
    }

    @Override
    void addChunk(int address, int units) {
        int slot = slot(address);
        if (slot >= chunks.length) {
            byte[][] longer = Arrays.copyOf(chunks, Math.max(2 * chunks.length, slot + 1));
            VarHandle.releaseFence(); // a reader of an old address may see the new array
            chunks = longer;
        }
        byte[] reused = POOL.poll(units); // add() overwrites all that it allocates
        chunks[slot] = reused == null ? new byte[units] : reused;
    }

    @Override
    void recycle() {
        POOL.takeAll(chunks);
    }

    private static int slot(int address) {
        int full = address >>> FULL_SHIFT;
        return full == 0 ? FIRST_LEADING_ZEROS - Integer.numberOfLeadingZeros(address) : full + (SMALL_CHUNKS - 1);
    }
}
