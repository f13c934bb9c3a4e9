package kvstore.memtable;

import java.lang.ref.WeakReference;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * A free list of full-size arena chunks, shared by all memtables of the process.
 *
 * <p>A memtable outlives several young collections, so a copying collector would move each new chunk at least once,
 * while all threads are paused. A reused chunk is already in the old generation. The pool holds its chunks weakly, so
 * the collector still reclaims them when it needs the memory.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the array type of the chunks
 */
final class ChunkPool<T> {
    private final Deque<WeakReference<T>> free = new ConcurrentLinkedDeque<>();
    private final int chunkLength;

    /** @param chunkLength the array length of a full-size chunk; chunks of other lengths are not pooled */
    ChunkPool(int chunkLength) {
        this.chunkLength = chunkLength;
    }

    /** Removes and returns a chunk of a length, with its old contents. Returns {@code null} if there is none. */
    @Nullable
    T poll(int length) {
        if (length != chunkLength) {
            return null;
        }
        for (WeakReference<T> next = free.pollLast(); next != null; next = free.pollLast()) {
            T chunk = next.get();
            if (chunk != null) {
                return chunk;
            }
        }
        return null;
    }

    /** Adds the full-size chunks of an arena and clears its slots, so that a late read fails. */
    void takeAll(T[] slots) {
        for (T chunk : slots) {
            if (chunk != null && Array.getLength(chunk) == chunkLength) {
                free.addLast(new WeakReference<>(chunk));
            }
        }
        Arrays.fill(slots, null);
    }
}
