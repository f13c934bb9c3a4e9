package kvstore.memtable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArenaTest {
    /** An arena that records chunk allocations without creating the arrays. */
    private static final class Ledger extends Arena {
        private final List<Integer> starts = new ArrayList<>();
        private final List<Integer> sizes = new ArrayList<>();

        Ledger() {
            super(1);
        }

        @Override
        void addChunk(int address, int units) {
            starts.add(address);
            sizes.add(units);
        }

        @Override
        void recycle() {}

        long sum() {
            return sizes.stream().mapToLong(Integer::longValue).sum();
        }
    }

    private final Ledger arena = new Ledger();

    @Test
    void aRecycledChunkOfIntsIsZeroFilledAgain() {
        int ints = 64;
        int allocations = 3 * Arena.FULL_CHUNK_BYTES / (ints * Integer.BYTES);
        IntArena first = new IntArena();
        for (int i = 0; i < allocations; i++) {
            int address = first.allocate(ints);
            int[] chunk = first.chunk(address);
            chunk[IntArena.index(chunk, address)] = 1;
        }
        first.recycle();

        IntArena second = new IntArena();
        int staleInts = 0;
        for (int i = 0; i < allocations; i++) {
            staleInts += second.get(second.allocate(ints));
        }

        assertThat(staleInts).isZero();
    }

    @Test
    void chunkSizesDoubleUpToTheMaximum() {
        for (int i = 0; i < 16 * 4096; i++) {
            arena.allocate(256);
        }

        int half = Arena.FULL_CHUNK_BYTES / 2 - Arena.HEADER_BYTES;
        int full = Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES;
        assertThat(arena.sizes)
                .startsWith(512, 1024, 2048, 4096, 8192, 16384, 32768, 65536, 131072)
                .containsSequence(Arena.FULL_CHUNK_BYTES / 4, half, full, full)
                .endsWith(full);
        assertThat(arena.memoryBytes()).isEqualTo(arena.sum());
    }

    @Test
    void chunkStartsAtTheNextAlignedAddress() {
        for (int i = 0; i < 16 * 4096; i++) {
            arena.allocate(256);
        }

        for (int i = 1; i < arena.starts.size(); i++) {
            int end = arena.starts.get(i - 1) + arena.sizes.get(i - 1);
            int multiple = Math.min(Integer.highestOneBit(end), Arena.FULL_CHUNK_BYTES);
            assertThat(arena.starts.get(i)).isEqualTo((end + multiple - 1) / multiple * multiple);
        }
    }

    @Test
    void fullChunkCapacityExcludesTheArrayHeader() {
        arena.allocate(Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES);
        arena.allocate(Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES + 1);

        assertThat(arena.sizes)
                .containsExactly(
                        Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES, Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES + 1);
        assertThat(arena.usedBytes()).isEqualTo(arena.sum());
    }

    @Test
    void newArenaHoldsNoMemory() {
        assertThat(arena.memoryBytes()).isZero();
        assertThat(arena.usedBytes()).isZero();
    }

    @Test
    void allocationsAreContiguous() {
        int first = arena.allocate(3);
        int second = arena.allocate(5);

        assertThat(second).isEqualTo(first + 3);
        assertThat(arena.usedBytes()).isEqualTo(8);
    }

    @Test
    void skippedRemainderOfAChunkCountsAsUsed() {
        arena.allocate(500);
        arena.allocate(100);

        assertThat(arena.sizes).containsExactly(512, 1024);
        assertThat(arena.usedBytes()).isEqualTo(512 + 100);
    }

    @Test
    void chunkSizesTooSmallForAnAllocationAreSkipped() {
        arena.allocate(5000);

        assertThat(arena.sizes).containsExactly(8192);
        assertThat(arena.starts).containsExactly(8192);
        assertThat(arena.usedBytes()).isEqualTo(5000);
    }

    @Test
    void largeAllocationGetsItsOwnChunkAndKeepsTheCurrentOneOpen() {
        int before = arena.allocate(10);
        int large = arena.allocate(Arena.FULL_CHUNK_BYTES + 1);
        int after = arena.allocate(10);

        assertThat(arena.sizes).containsExactly(512, Arena.FULL_CHUNK_BYTES + 1);
        assertThat(large % Arena.FULL_CHUNK_BYTES).isZero();
        assertThat(after).isEqualTo(before + 10);
        assertThat(arena.usedBytes()).isEqualTo(Arena.FULL_CHUNK_BYTES + 1 + 20);
    }

    /** Addresses are unsigned ints, so those beyond 2 GiB appear negative. */
    @Test
    void addressesExtendBeyond2Gib() {
        arena.allocate(1 << 30);
        arena.allocate(1 << 30);
        int beyond = arena.allocate(1000);
        int next = arena.allocate(1000);

        assertThat(Integer.toUnsignedLong(beyond)).isGreaterThan(1L << 31);
        assertThat(next).isEqualTo(beyond + 1000);
        assertThat(ByteArena.index(next)).isEqualTo(1000);
        assertThat(arena.memoryBytes()).isEqualTo((1L << 31) + Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES);
    }

    /** Worst case: each allocation uses the address space of two chunks. */
    @Test
    void twoGibOfAllocationsJustOverTheChunkSizeFit() {
        int piece = Arena.FULL_CHUNK_BYTES + 1;
        for (long held = 0; held + piece < 1L << 31; held += piece) {
            arena.allocate(piece);
        }

        assertThat(arena.memoryBytes()).isEqualTo(arena.sum()).isGreaterThan((1L << 31) - piece - 1);
    }

    @Test
    void allocationFailsWithoutSideEffectsWhenAddressesRunOut() {
        arena.allocate(Integer.MAX_VALUE);
        arena.allocate(Integer.MAX_VALUE - Arena.FULL_CHUNK_BYTES);
        long held = arena.memoryBytes();
        long used = arena.usedBytes();

        assertThatThrownBy(() -> arena.allocate(Arena.FULL_CHUNK_BYTES))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("wantedBytes=" + Arena.FULL_CHUNK_BYTES);
        assertThat(arena.memoryBytes()).isEqualTo(held).isEqualTo(arena.sum());
        assertThat(arena.usedBytes()).isEqualTo(used);
    }

    @Test
    void intAllocationsKeepTheirContents() {
        IntArena ints = new IntArena();
        List<Integer> addresses = new ArrayList<>();
        for (int i = 0; i < 300_000; i++) {
            int address = ints.allocate(1 + i % 7);
            addresses.add(address);
            ints.setRelease(address, i);
        }

        for (int i = 0; i < addresses.size(); i++) {
            assertThat(ints.get(addresses.get(i))).isEqualTo(i);
        }
    }

    @Test
    void intAllocationIsLimitedToOneChunk() {
        IntArena ints = new IntArena();

        assertThatThrownBy(() -> ints.allocate((Arena.FULL_CHUNK_BYTES - Arena.HEADER_BYTES) / 4 + 1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(ints.memoryBytes()).isZero();
    }
}
