package kvstore.table;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one table that a multi-get has read from the file, so that it reads each only once, even if the cache
 * does not admit it. Keys mostly ascend, so the last partition and the last block suffice. A key's hash selects its filter
 * page, so all pages of the current group are kept.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class SharedReads {
    private @Nullable Map<Integer, byte[]> pages;
    private int firstPage;

    private @Nullable TableBlocks partition;
    private int partitionNumber;

    /** Borrowed from the thread's {@link StoredBlock}, and valid until that reads another block. */
    private byte @Nullable [] block;

    private long blockOffset;
    private int contentBytes;

    /** Returns the pages of a group by their numbers, for the caller to add to. */
    Map<Integer, byte[]> pagesOf(Group group) {
        if (pages == null || firstPage != group.firstPage()) {
            pages = new HashMap<>();
            firstPage = group.firstPage();
        }
        return pages;
    }

    @Nullable
    TableBlocks partition(int number) {
        return number == partitionNumber ? partition : null;
    }

    void keep(int number, TableBlocks blocks) {
        partitionNumber = number;
        partition = blocks;
    }

    /** Returns an array that starts with the {@link #contentBytes} of the block at a file offset, or null. */
    byte @Nullable [] block(long offset) {
        return offset == blockOffset ? block : null;
    }

    int contentBytes() {
        return contentBytes;
    }

    /** Releases the block, before the thread's {@link StoredBlock} reads another one. */
    void dropBlock() {
        block = null;
    }

    /** Keeps the result of {@link StoredBlock#readOnce}. */
    void keep(long offset, byte[] bytes, int length) {
        block = bytes;
        blockOffset = offset;
        contentBytes = length;
    }
}
