package kvstore.etcd.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * The file format of bbolt, etcd's storage engine. A bucket is a B+tree, and the root bucket maps names to buckets. Each
 * node occupies one or more consecutive pages. Numbers are little-endian, as on x86 and ARM.
 *
 * <pre>
 * node            page(8) type(2) elements(2) further pages(4), the elements, their keys and values
 * branch element  key offset(4) key size(4) child's page(8)      offsets count from the element
 * leaf element    flags(4) key offset(4) key size(4) value size(4)
 * bucket value    root page(8) sequence(8); with root page 0, the bucket's only leaf follows inline
 * pages 0 and 1   a node header, then magic(4) version(4) page size(4) flags(4) root bucket(16)
 *                 free list's page(8) pages(8) transaction(8) FNV-1a(8)
 * </pre>
 */
final class BoltFormat {
    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BUCKET_BYTES = 16;

    static final short BRANCH = 0x01;
    static final short LEAF = 0x02;
    static final short META = 0x04;
    static final short FREE_LIST = 0x10;

    /** The flag of a leaf element whose value is a bucket. */
    static final int IS_BUCKET = 1;

    static final int META_PAGES = 2;

    private BoltFormat() {}

    static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** A meta page. Of the two in a file, the one with the later transaction counts. */
    record Meta(int pageBytes, long rootPage, long freeListPage, long pages, long transaction) {
        /** The size including the node header. */
        static final int BYTES = HEADER_BYTES + 64;

        private static final int MAGIC = 0xED0CDAED;
        private static final int VERSION = 2;

        /** @param page positioned after its node header */
        void writeTo(ByteBuffer page) {
            page.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0);
            page.putLong(rootPage).putLong(0).putLong(freeListPage).putLong(pages);
            page.putLong(transaction).putLong(checksum(page));
        }

        /** Returns empty unless the page is an intact meta page. */
        static Optional<Meta> parse(ByteBuffer page) {
            if (page.getInt(16) != MAGIC || page.getInt(20) != VERSION || page.getLong(72) != checksum(page)) {
                return Optional.empty();
            }
            return Optional.of(
                    new Meta(page.getInt(24), page.getLong(32), page.getLong(48), page.getLong(56), page.getLong(64)));
        }

        private static long checksum(ByteBuffer page) {
            long hash = 0xCBF29CE484222325L;
            for (int i = HEADER_BYTES; i < BYTES - Long.BYTES; i++) {
                hash = (hash ^ Byte.toUnsignedInt(page.get(i))) * 0x100000001B3L;
            }
            return hash;
        }
    }
}
