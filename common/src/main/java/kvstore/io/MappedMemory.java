package kvstore.io;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Copies between arrays and a memory-mapped file, and detects inaccessible pages, which occur if the disk fails,
 * another program truncates the file, or the file system becomes read-only.
 *
 * <p>The JVM skips a faulting access and throws an {@link InternalError} asynchronously. It may delay that until the
 * next call from compiled code into the JVM that can throw, possibly in the application's code. Each method therefore
 * makes a cheap check that the copy completed. If the check is inconclusive, the method forces the JVM to throw any
 * pending error and catches it, so that none reaches the caller.
 *
 * <p>The checks rely on one property: a copy of {@value #LEAST_COPIED_AT_ONCE} or more bytes runs forwards and stops at
 * the first failing page.
 *
 * <p><b>Threads.</b> Any number of threads may read; one at a time may write.
 */
final class MappedMemory {
    /** The JDK may perform shorter copies byte by byte, and continue past a failing page. */
    private static final int LEAST_COPIED_AT_ONCE = Long.BYTES;

    /** The minimum page size. */
    private static final int PAGE_BYTES = 4096;

    private static final int MARK_BYTES = 8;
    private static final byte MARK = (byte) 0xA5;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final MemorySegment segment;
    private final byte[] readBack = new byte[Long.BYTES];

    /** @param segment the mapping, which must be page-aligned in the file if it is to be read */
    MappedMemory(MemorySegment segment) {
        this.segment = segment;
    }

    /**
     * Copies from the file into an array.
     *
     * @return {@code false} if a page could not be read, in which case the array's contents are undefined
     */
    boolean read(long index, byte[] bytes, int offset, int length) {
        try {
            int inPage = (int) (index & (PAGE_BYTES - 1));
            markPages(inPage, bytes, offset, length);
            MemorySegment.copy(segment, JAVA_BYTE, index, bytes, offset, length);
            if (length < LEAST_COPIED_AT_ONCE || hasMark(inPage, bytes, offset, length)) {
                throwPendingError();
            }
            return true;
        } catch (InternalError e) {
            return false;
        }
    }

    /**
     * Copies from an array into a zero-filled region of the file.
     *
     * @return {@code false} if a page could not be written, in which case the bytes may be partially written
     */
    boolean write(int index, byte[] bytes, int offset, int length) {
        try {
            MemorySegment.copy(bytes, offset, segment, JAVA_BYTE, index, length);
            if (length < LEAST_COPIED_AT_ONCE || !endsWith(index + length, bytes, offset + length)) {
                throwPendingError();
            }
            return true;
        } catch (InternalError e) {
            return false;
        }
    }

    /**
     * Writes a zero to each page, so that later writes cause no page faults.
     *
     * @return {@code false} if a page could not be written
     */
    boolean touch() {
        try {
            for (long index = 0; index < segment.byteSize(); index += PAGE_BYTES) {
                segment.set(JAVA_BYTE, index, (byte) 0);
            }
            throwPendingError();
            return true;
        } catch (InternalError e) {
            return false;
        }
    }

    /**
     * Writes a marker to the array where each page's first bytes will be copied, so that a page that was not copied can
     * be detected.
     */
    private static void markPages(int index, byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; done += PAGE_BYTES - (index + done) % PAGE_BYTES) {
            Arrays.fill(bytes, offset + done, offset + Math.min(done + MARK_BYTES, length), MARK);
        }
    }

    /**
     * Returns whether a marker remains, either because a page was not copied or because it happens to start with the
     * marker bytes.
     */
    private static boolean hasMark(int index, byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; done += PAGE_BYTES - (index + done) % PAGE_BYTES) {
            int end = offset + Math.min(done + MARK_BYTES, length);
            int at = offset + done;
            while (at < end && bytes[at] == MARK) {
                at++;
            }
            if (at == end) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the last bytes written can be read back. Zeros prove nothing, because the region held zeros
     * before.
     */
    private boolean endsWith(int end, byte[] bytes, int bytesEnd) {
        long written = (long) LONG.get(bytes, bytesEnd - Long.BYTES);
        LONG.set(readBack, 0, 0L);
        MemorySegment.copy(segment, JAVA_BYTE, end - Long.BYTES, readBack, 0, Long.BYTES);
        return written != 0 && (long) LONG.get(readBack, 0) == written;
    }

    /**
     * Forces the JVM to throw the pending {@link InternalError} of a skipped access, if there is one. Allocating a
     * multidimensional array calls into the JVM, which throws pending errors when it returns to compiled code.
     */
    private static void throwPendingError() {
        var _ = new byte[0][0];
    }
}
