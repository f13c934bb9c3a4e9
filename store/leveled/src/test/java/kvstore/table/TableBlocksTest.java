package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import kvstore.Compression;
import kvstore.TableOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the block cache handles a sequence of misses. */
class TableBlocksTest {
    private static final long ENOUGH = 64 << 20;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private final ReadCounters counters = new ReadCounters();

    @SuppressWarnings("NullAway.Init")
    private TableFile file;

    @SuppressWarnings("NullAway.Init")
    private Partition partition;

    @SuppressWarnings("NullAway.Init")
    private BlockIndex index;

    @BeforeEach
    void openATableOfManyBlocks() throws IOException {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        for (int i = 0; i < 20_000; i++) {
            model.put(Tables.bytes("key" + (100_000 + i)), Optional.of(new byte[100]));
        }
        TableOptions options = new TableOptions(4096, Compression.LZ4, 10);
        file = TableFile.open(
                Tables.DISK, Tables.write(directory.resolve("table"), model, options, BlockTableWriter.UNPARTITIONED));
        partition = TableRoot.read(file, file.readProperties()).partition(file, 0);
        index = partition.index();
    }

    @AfterEach
    void closeTheTable() throws IOException {
        file.close();
    }

    @Test
    void readsAreCountedInStoredBytes() throws IOException {
        byte[] block = blocks(new BlockCache(ENOUGH)).load(3);

        assertThat(counters.blocksRead()).isEqualTo(1);
        assertThat(counters.bytesRead()).isEqualTo(index.storedBytes(3)).isLessThan(block.length);
    }

    @Test
    void readsAreCountedEvenIfTheBlockIsNotCached() throws IOException {
        blocks(new BlockCache(16_000)).load(3); // too large for the budget
        TableBlocks blocks = blocks(new BlockCache(ENOUGH));
        blocks.load(3);
        blocks.load(3); // the slot is taken

        assertThat(counters.blocksRead()).isEqualTo(3);
    }

    @Test
    void blockIsReferencedOnlyUntilItIsEvicted() throws IOException {
        BlockCache cache = new BlockCache(ENOUGH);
        TableBlocks blocks = blocks(cache);

        byte[] block = blocks.load(3);
        assertThat(blocks.cached(3)).isSameAs(block);
        assertThat(cache.stats().usedBytes()).isEqualTo(block.length + BlockCache.ENTRY_BYTES);

        evictEverything(cache);
        assertThat(cache.stats().usedBytes()).isZero();
        assertThat(blocks.cached(3)).isNull();
    }

    @Test
    void concurrentlyReadBlockIsCachedOnceAndEvictedNormally() throws IOException {
        BlockCache cache = new BlockCache(ENOUGH);
        TableBlocks blocks = blocks(cache);
        byte[] first = blocks.load(3);

        assertThat(blocks.load(3)).isEqualTo(first);
        assertThat(blocks.cached(3)).isSameAs(first);

        evictEverything(cache);
        assertThat(blocks.cached(3)).isNull();
    }

    /** A new block may be evicted before the call that inserted it returns. */
    @Test
    void everyRetainedBlockIsCountedByTheCache() throws IOException {
        BlockCache cache = new BlockCache(400_000);
        TableBlocks blocks = blocks(cache);
        for (int round = 0; round < 3; round++) {
            for (int block = 0; block < index.blocks(); block++) {
                if (blocks.cached(block) == null) {
                    blocks.load(block);
                }
            }
        }

        long kept = 0;
        for (int block = 0; block < index.blocks(); block++) {
            byte[] bytes = blocks.cached(block);
            kept += bytes == null ? 0 : bytes.length + BlockCache.ENTRY_BYTES;
        }
        assertThat(cache.stats().evictions()).isPositive();
        assertThat(kept).isEqualTo(cache.stats().usedBytes());
    }

    @Test
    void aBlockThatIsTooLargeForTheBudgetIsNotKept() throws IOException {
        TableBlocks blocks = blocks(new BlockCache(16_000));

        assertThat(blocks.load(3)).hasSizeGreaterThan(1_000);
        assertThat(blocks.cached(3)).isNull();
    }

    @Test
    void blocksAreLoadedWhenTheCacheIsDisabled() throws IOException {
        assertThat(blocks(new BlockCache(0)).load(3)).hasSizeGreaterThan(1_000);
    }

    private TableBlocks blocks(BlockCache cache) {
        CacheSlots<byte[]> slots = CacheSlots.forBlocks(cache.isEnabled() ? index.blocks() : 0, 0);
        return new TableBlocks(file, partition, slots, Compression.LZ4, cache, counters);
    }

    /** Briefly leaves no capacity for blocks: one half is reserved, and the other pinned. */
    private static void evictEverything(BlockCache cache) {
        assertThat(cache.reserve(ENOUGH / 2)).isTrue();
        cache.account(ENOUGH / 2, 0);
        cache.account(-ENOUGH / 2, 0);
        cache.unreserve(ENOUGH / 2);
    }
}
