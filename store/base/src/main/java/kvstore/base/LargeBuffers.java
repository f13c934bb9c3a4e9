package kvstore.base;

import java.util.Arrays;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Admits the large buffers of cursors and gets before they are allocated. A cursor holds one block of each sorted
 * run, and a block is at least as large as its value. The account is bound to the thread, so it reaches the tables
 * through any wrapper of a snapshot. A cursor without an account is not limited.
 */
public final class LargeBuffers {
    /** The account of the cursor that the current thread is advancing. */
    public static final ScopedValue<Account> ACCOUNT = ScopedValue.newInstance();

    /** The size of ordinary readahead. */
    private static final int MAX_UNCOUNTED_BYTES = 256 << 10;

    private static final int LOOKUP_KIBIBYTES = Math.clamp(MemoryPlan.OF_PROCESS.lookupBytes() >> 10, 1, 1 << 30);
    private static final Semaphore LOOKUPS = new Semaphore(LOOKUP_KIBIBYTES, true);

    /** The large buffers of one cursor. */
    public interface Account {
        /** Admits an allocation, or aborts the read with an unchecked exception. */
        void allocating(int bytes);

        /** Reports by how much the cursor's buffers have grown. Its other allocations are garbage by now. */
        void retained(long growthBytes);
    }

    private LargeBuffers() {}

    /**
     * Runs the part of a get that may allocate large buffers. It blocks while those of other gets take their share of the
     * heap, which would otherwise grow with the number of threads. A get that needs more than the share runs alone.
     */
    public static <T extends @Nullable Object, X extends Throwable> T lookUp(ScopedValue.CallableOp<T, X> read)
            throws X {
        Lookup lookup = new Lookup();
        try {
            return ScopedValue.where(ACCOUNT, lookup).call(read);
        } finally {
            lookup.release();
        }
    }

    private static final class Lookup implements Account {
        private int kibibytes;

        @Override
        public void allocating(int bytes) {
            int wanted = Math.min(LOOKUP_KIBIBYTES, 2 * (bytes >> 10)); // for the block, and the copy of its value
            if (wanted > kibibytes) {
                release(); // two gets that both kept theirs could wait for each other
                LOOKUPS.acquireUninterruptibly(wanted);
                kibibytes = wanted;
            }
        }

        @Override
        public void retained(long growthBytes) {
            // A get keeps no buffer.
        }

        void release() {
            if (kibibytes > 0) {
                LOOKUPS.release(kibibytes);
                kibibytes = 0;
            }
        }
    }

    /** As {@link Arrays#copyOfRange}, for the result of a get. */
    public static byte[] copyValue(byte[] source, int start, int length) {
        if (length <= MAX_UNCOUNTED_BYTES) {
            return Arrays.copyOfRange(source, start, start + length);
        }
        return lookUp(() -> {
            byte[] copy = allocate(length);
            System.arraycopy(source, start, copy, 0, length);
            return copy;
        });
    }

    /** Returns a new array, once it has been admitted. */
    public static byte[] allocate(int bytes) {
        if (bytes > MAX_UNCOUNTED_BYTES && ACCOUNT.isBound()) {
            ACCOUNT.get().allocating(bytes);
        }
        return new byte[bytes];
    }

    /** Returns the size of a buffer if it is large, and otherwise 0. */
    public static int sizeOf(byte[] buffer) {
        return buffer.length > MAX_UNCOUNTED_BYTES ? buffer.length : 0;
    }

    /** Reports the large buffers of one table's reader, before and after it has loaded a block or has been closed. */
    public static void retained(long beforeBytes, long afterBytes) {
        if ((beforeBytes > 0 || afterBytes > 0) && ACCOUNT.isBound()) {
            ACCOUNT.get().retained(afterBytes - beforeBytes);
        }
    }
}
