package kvstore.memtable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * An arena of zero-filled ints, for all data that is linked while other threads read it. Java supports atomic access to the
 * elements of an {@code int[]}, but not to ints within a {@code byte[]}.
 *
 * <p><b>Threads.</b> Chunks are looked up through a plain field. That is safe because a thread that reads an address
 * with acquire semantics sees everything that preceded its release, including the creation of the chunk. The field must
 * be reread after each such read; the acquire prevents the compiler from hoisting that read.
 */
final class IntArena extends Arena {
    private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(int[].class);
    private static final int FIRST_CHUNK = FIRST_CHUNK_BYTES / Integer.BYTES;
    private static final int FULL_CHUNK = FULL_CHUNK_BYTES / Integer.BYTES;
    private static final int HEADER = HEADER_BYTES / Integer.BYTES;
    private static final int FULL_SHIFT = Integer.numberOfTrailingZeros(FULL_CHUNK);
    private static final int FIRST_LEADING_ZEROS = Integer.numberOfLeadingZeros(FIRST_CHUNK);
    private static final ChunkPool<int[]> POOL = new ChunkPool<>(FULL_CHUNK - HEADER);

    private int[][] chunks = new int[SMALL_CHUNKS][];

    IntArena() {
        super(Integer.BYTES);
    }

    /** Returns the chunk that contains an address. */
    int[] chunk(int address) {
        return chunks[slot(address)];
    }

    /**
     * Returns the index of an address within its chunk. Each chunk is aligned to a power of two, which is its length
     * or, for a large chunk, its length plus the header. In both cases the mask is that power minus one.
     */
    static int index(int[] chunk, int address) {
        return address & (chunk.length - 1 | 2 * HEADER - 1);
    }

    int get(int address) {
        int[] chunk = chunk(address);
        return chunk[index(chunk, address)];
    }

    int getAcquire(int address) {
        int[] chunk = chunk(address);
        return getAcquire(chunk, index(chunk, address));
    }

    /** Like {@link #getAcquire(int)}, for callers that have already resolved the chunk. */
    static int getAcquire(int[] chunk, int index) {
        return (int) ELEMENT.getAcquire(chunk, index);
    }

    void setRelease(int address, int value) {
        int[] chunk = chunk(address);
        ELEMENT.setRelease(chunk, index(chunk, address), value);
    }

    @Override
    void addChunk(int address, int units) {
        if (units > FULL_CHUNK - HEADER) {
            throw new IllegalArgumentException("an allocation must fit in one chunk: units=" + units);
        }
        int slot = slot(address);
        if (slot >= chunks.length) {
            int[][] longer = Arrays.copyOf(chunks, Math.max(2 * chunks.length, slot + 1));
            VarHandle.releaseFence(); // a reader of an old address may see the new array
            chunks = longer;
        }
        int[] reused = POOL.poll(units);
        if (reused != null) {
            Arrays.fill(reused, 0); // a first version links to no older one
        }
        chunks[slot] = reused == null ? new int[units] : reused;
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
