package kvstore.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.io.internal.BackgroundThreads;

/**
 * A memory-mapped region of a file that can be unmapped explicitly. {@link MappedMemory} reads and writes it.
 *
 * <p>Each mapping has its own arena, so {@link #unmap} releases it immediately. Without an arena, it would stay until
 * it is garbage collected, and until then a deleted file would keep its disk space.
 */
final class Mapping {
    /**
     * The maximum number of concurrent mappings. Linux allows 65,530 per process, and the JVM crashes if it cannot
     * create one for itself. Above this limit, callers fall back to system calls.
     */
    private static final int MAX = 50_000;

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Arena arena;
    private final MemorySegment segment;
    private final MappedMemory memory;

    private Mapping(Arena arena, MemorySegment segment) {
        this.arena = arena;
        this.segment = segment;
        this.memory = new MappedMemory(segment);
    }

    /** Maps a region of a file. The mapping may be used by any thread, even after the channel is closed. */
    @SuppressWarnings("MustBeClosedChecker") // unmap closes the arena
    static Mapping of(FileChannel channel, FileChannel.MapMode mode, long position, long size) throws IOException {
        if (COUNT.incrementAndGet() > MAX) {
            COUNT.decrementAndGet();
            throw new IOException("there are " + MAX + " mappings already");
        }
        Arena arena = Arena.ofShared();
        try {
            return new Mapping(arena, map(channel, mode, position, size, arena));
        } catch (IOException | RuntimeException | Error e) {
            arena.close();
            COUNT.decrementAndGet();
            throw e;
        }
    }

    /**
     * Maps on a thread that is never interrupted. After an interrupt, the channel throws although it has mapped the
     * region, which then belongs to no arena and keeps its file's disk space forever.
     */
    private static MemorySegment map(
            FileChannel channel, FileChannel.MapMode mode, long position, long size, Arena arena) throws IOException {
        FutureTask<MemorySegment> task = new FutureTask<>(() -> channel.map(mode, position, size, arena));
        Thread.ofPlatform()
                .name("kvstore-map")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(task);
        return BackgroundThreads.ioResultOf(task);
    }

    MappedMemory memory() {
        return memory;
    }

    /** Returns whether the page with this byte is in the page cache. */
    boolean isResident(long index) {
        return segment.asSlice(index, 1).isLoaded();
    }

    /** See {@link PageAdvice}. */
    void willNeed(long index, int length) {
        PageAdvice.willNeed(segment.address() + index, length);
    }

    /** Releases the mapping. A later access throws an {@link IllegalStateException}. */
    void unmap() {
        arena.close();
        COUNT.decrementAndGet();
    }
}
