package kvstore.sorted;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import kvstore.base.LargeBuffers;

/**
 * A pool of read buffers for table cursors. Allocating and zeroing a buffer took longer than a seek; with 1 KB values,
 * pooling cuts the time of a short scan by a tenth. The buffer of a cursor that is never closed is garbage collected.
 * The pool is weakly referenced, so that its buffers (up to 4 MB) do not stay live after the last scan.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ScanBuffers {
    private static final int PLACES = 16;

    /** The smallest pooled size, enough for a short scan. {@link #MAX_BYTES} is enough for a long scan. */
    private static final int LEAST_BYTES = 32 << 10;

    private static final int MAX_BYTES = 256 << 10;

    private static volatile WeakReference<AtomicReferenceArray<byte[]>> current =
            new WeakReference<>(new AtomicReferenceArray<>(PLACES));

    private ScanBuffers() {}

    /** Returns an array of at least the given size, with arbitrary contents. */
    public static byte[] take(int bytes) {
        AtomicReferenceArray<byte[]> pool = pool();
        for (int i = 0; i < PLACES; i++) {
            byte[] kept = pool.getPlain(i);
            if (kept != null && kept.length >= bytes && pool.compareAndSet(i, kept, null)) {
                return kept;
            }
        }
        return LargeBuffers.allocate(Math.max(bytes, LEAST_BYTES));
    }

    /** Returns the pool, or a new one if it was collected. If two threads create one, only some reuse is lost. */
    static AtomicReferenceArray<byte[]> pool() {
        AtomicReferenceArray<byte[]> pool = current.get();
        if (pool == null) {
            pool = new AtomicReferenceArray<>(PLACES);
            current = new WeakReference<>(pool);
        }
        return pool;
    }

    /** Returns an array to the pool. It must no longer be in use. */
    public static void putBack(byte[] bytes) {
        AtomicReferenceArray<byte[]> pool = current.get(); // closing a cursor must not allocate
        if (pool == null || bytes.length < LEAST_BYTES || bytes.length > MAX_BYTES) {
            return;
        }
        for (int i = 0; i < PLACES; i++) {
            if (pool.getPlain(i) == null && pool.compareAndSet(i, null, bytes)) {
                return;
            }
        }
        // The pool is full. Replace a smaller array, so that short scans cannot crowd out the buffers of long scans.
        for (int i = 0; i < PLACES; i++) {
            byte[] kept = pool.getPlain(i);
            if (kept != null && kept.length < bytes.length && pool.compareAndSet(i, kept, bytes)) {
                return;
            }
        }
    }
}
