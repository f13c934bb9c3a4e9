package kvstore.io;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import kvstore.io.internal.OperatingSystem;
import org.jspecify.annotations.Nullable;

/**
 * Requests exactly the pages of a small read, so that the read itself triggers no readahead. Linux mistakes a miss after
 * a few cached pages for a sequential read, so random reads of a partly cached file would fetch twice the bytes and evict
 * as many. Java cannot pass {@code POSIX_FADV_RANDOM} for a channel, but it knows the address of the file's mapping.
 *
 * <p>Does nothing without native access, which Java would warn about. Thread-safe.
 */
final class PageAdvice {
    private static final int MADV_WILLNEED = 3;

    /** Where pages are larger, most calls fail because of their alignment, which is harmless. */
    private static final long PAGE_BYTES = 4096;

    private static final @Nullable MethodHandle MADVISE = link();

    private PageAdvice() {}

    @SuppressWarnings("restricted")
    private static @Nullable MethodHandle link() {
        if (!OperatingSystem.isLinux()
                || ValueLayout.ADDRESS.byteSize() != Long.BYTES
                || !PageAdvice.class.getModule().isNativeAccessEnabled()) {
            return null;
        }
        try {
            Linker linker = Linker.nativeLinker();
            FunctionDescriptor type = FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
            return linker.defaultLookup()
                    .find("madvise")
                    .map(function -> linker.downcallHandle(function, type))
                    .orElse(null);
        } catch (UnsupportedOperationException | LinkageError | OutOfMemoryError unavailable) {
            return null; // if the initialization of this class failed, so would every later read from disk
        }
    }

    /** Starts reading a mapped range. The advice changes no data, so the range may have been unmapped meanwhile. */
    static void willNeed(long address, int length) {
        long inPage = address & (PAGE_BYTES - 1);
        try {
            if (MADVISE != null) {
                int _ = (int) MADVISE.invokeExact(address - inPage, inPage + length, MADV_WILLNEED);
            }
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("a native function cannot throw", e);
        }
    }
}
