package kvstore.memtable;

import java.util.concurrent.atomic.AtomicLong;
import kvstore.base.MemoryPlan;

/**
 * A bump-pointer arena allocator: memory is allocated in pieces and freed all at once. An address is an {@code int} in
 * units of one array element, and is never 0.
 *
 * <p><b>Chunks.</b> The arena is a sequence of arrays. The first has 512 bytes, and each further one doubles in size,
 * up to the full chunk size of 1 or 4 MiB. A small memtable therefore stays small, and a large one wastes little in its
 * last chunk. An allocation never spans chunks; if it does not fit, the rest of the chunk is skipped and counts as
 * used. An allocation larger than a full chunk gets a dedicated chunk of exactly its size, and the current chunk
 * remains open.
 *
 * <p>A full chunk, including its array header, is a multiple of the G1 region size: 1 MiB for heaps of up to 2 GB,
 * otherwise 4 MiB, the largest region size for heaps of up to 8 GB. G1 treats an object larger than half a region as
 * "humongous": it gets its own regions and is never moved. Smaller chunks are each copied by one or two collections.
 * Larger chunks would waste more of the last chunk, where memory is scarcest. A chunk of half a region also leaves
 * space for its header, because otherwise it would occupy a whole region.
 *
 * <p><b>Addresses.</b> Addresses are unsigned, so there are 2^32 of them: 4 GiB of bytes or 16 GiB of ints. The small
 * chunk that starts at address {@code a} has {@code a} units. The first starts at the address equal to its size, so the
 * small chunks are contiguous and the highest set bit of an address identifies the chunk. Full chunks start at
 * multiples of their size. In full chunks and the last small chunk, the last few addresses are not backed by memory. A
 * dedicated chunk takes a whole number of full-chunk address ranges, and the unused rest costs no memory. At worst,
 * with allocations just larger than a full chunk, this wastes half of the address space, so almost 2 GiB of values
 * always fit. An allocation that does not fit is rejected.
 *
 * <p><b>Threads.</b> One thread at a time allocates. Any thread may read the sizes.
 */
abstract class Arena {
    static final int FIRST_CHUNK_BYTES = 512;
    static final int FULL_CHUNK_BYTES = MemoryPlan.OF_PROCESS.heapBytes() <= 2L << 30 ? 1 << 20 : 4 << 20;
    /** Upper bound on the size of an array header on any JVM. */
    static final int HEADER_BYTES = 32;
    /** Number of chunks before the first full one: log2(full chunk size / first chunk size). */
    static final int SMALL_CHUNKS =
            Integer.numberOfTrailingZeros(FULL_CHUNK_BYTES) - Integer.numberOfTrailingZeros(FIRST_CHUNK_BYTES);

    private static final long ADDRESSES = 1L << 32;

    private final int unitBytes;
    /** Number of addresses in a full chunk. */
    private final int fullChunk;
    /** Size of an array header, in units. */
    private final int header;

    /** First free address in the open chunk. Increases monotonically. */
    private final AtomicLong next;
    /** End of the open chunk. */
    private long limit;
    /** End address of the last chunk, where the next one starts. */
    private long end;
    /** Total length of all chunks, in units. */
    private volatile long heldUnits;
    /** Difference between {@code next} and the units used, due to addresses not backed by memory. */
    private volatile long unheld;

    Arena(int unitBytes) {
        this.unitBytes = unitBytes;
        this.fullChunk = FULL_CHUNK_BYTES / unitBytes;
        this.header = HEADER_BYTES / unitBytes;
        this.end = FIRST_CHUNK_BYTES / unitBytes;
        this.limit = end;
        this.next = new AtomicLong(end);
        this.unheld = end;
    }

    /** Allocates the array of a chunk and registers it for the address. */
    abstract void addChunk(int address, int units);

    /** Returns the full chunks to their {@link ChunkPool}. No address of this arena may be used afterwards. */
    abstract void recycle();

    /**
     * Allocates one or more units and returns their address.
     *
     * @throws IllegalStateException if the address space is exhausted
     */
    final int allocate(int units) {
        if (units > fullChunk - header) {
            return ownChunk(units);
        }
        if (units > limit - next.getPlain()) {
            openChunk(units);
        }
        long address = next.getPlain();
        next.setRelease(address + units);
        return (int) address;
    }

    /** Returns the heap usage of the chunks, excluding array headers. */
    final long memoryBytes() {
        return heldUnits * unitBytes;
    }

    /**
     * Returns the bytes allocated, including the skipped ends of chunks. A chunk that another thread is opening may be
     * counted as used early.
     */
    final long usedBytes() {
        long without = unheld; // read before 'next', so that the difference is never negative
        return (next.get() - without) * unitBytes;
    }

    private void openChunk(int units) {
        long start = end;
        while (length(start) < units) {
            start *= 2; // skip a chunk that is too small; it takes no memory
        }
        int size = length(start);
        hold(start, size, Math.min(start, fullChunk));
        next.set(start);
        limit = start + size;
        unheld = limit - heldUnits;
    }

    /** Returns the array length of the chunk that starts at this address. */
    private int length(long start) {
        return start < fullChunk / 2 ? (int) start : (int) Math.min(start, fullChunk) - header;
    }

    private int ownChunk(int units) {
        long start = Math.max(end, fullChunk);
        long addresses = ((long) units + fullChunk - 1) / fullChunk * fullChunk;
        hold(start, units, addresses);
        unheld = limit - heldUnits;
        return (int) start;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread allocates
    private void hold(long start, int units, long addresses) {
        long newEnd = start + addresses;
        if (newEnd > ADDRESSES) {
            throw new IllegalStateException("the memtable's address space is exhausted: heldBytes=" + memoryBytes()
                    + ", wantedBytes=" + (long) units * unitBytes);
        }
        addChunk((int) start, units);
        end = newEnd;
        heldUnits += units;
    }
}
