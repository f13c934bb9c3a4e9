package kvstore.simple.leveled;

import java.io.IOException;
import kvstore.bench.parts.WeekData;
import kvstore.bench.parts.WeekData.Scratch;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The filter, the block and the table of week 3. It is in the week's package, because those classes are not public. */
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // set up by JMH
public class Week3Benchmark {
    /** The number of entries that fill {@link Block#BYTES}. */
    private static final int BLOCK_ENTRIES = Math.ceilDiv(Block.BYTES, 16 + 100);

    /** Tables of level 0 are not compressed. */
    private static final int LEVEL = 1;

    private final WeekData few = new WeekData(BLOCK_ENTRIES);
    private final WeekData many = new WeekData(WeekData.ENTRIES);
    private Bloom filter;
    private Block block;
    private byte[] compressed;
    private Scratch scratch;
    private TableFiles withCache;
    private TableFiles withoutCache;
    private Table cached;
    private Table uncached;

    @Setup
    public void fill() throws IOException {
        filter = new Bloom(many.shuffled().stream()
                .map(entry -> TableFile.hashOf(entry.key()))
                .toList());
        compressed = Block.compress(Block.encode(few.sorted()));
        block = new Block(Block.decompress(compressed));
        scratch = Scratch.create();
        withCache = new TableFiles(scratch.directory(), Settings.DEFAULTS.withCacheBytes(64 << 20));
        withoutCache = new TableFiles(scratch.directory(), Settings.DEFAULTS.withCacheBytes(0));
        cached = withCache.create(LEVEL, EntryIterator.of(many.sorted()));
        uncached = withoutCache.open(cached.number(), LEVEL);
        few.requireAllIn("the block", block::get);
        many.requireAllIn("the table", cached::get); // also fills the cache
    }

    @TearDown
    public void close() throws IOException {
        withCache.close();
        withoutCache.close();
        scratch.close();
    }

    @Benchmark
    public boolean filterHit() {
        return filter.mightContain(TableFile.hashOf(many.nextKey()));
    }

    @Benchmark
    public @Nullable KeyValue blockSearch() {
        return block.get(few.nextKey());
    }

    @Benchmark
    public byte[] blockDecompress() throws IOException {
        return Block.decompress(compressed);
    }

    @Benchmark
    public @Nullable KeyValue uncachedGet() throws IOException {
        return uncached.get(many.nextKey());
    }

    @Benchmark
    public @Nullable KeyValue cachedGet() throws IOException {
        return cached.get(many.nextKey());
    }

    @Benchmark
    public @Nullable KeyValue cachedMiss() throws IOException {
        return cached.get(many.nextMissingKey());
    }
}
