package kvstore.table;

import kvstore.filter.BloomFilter;

/**
 * Consecutive partitions that share one filter. The filter consists of pages of equal size, and all bits of a key are
 * in the page that its hash selects. Partitions and pages are numbered throughout the table.
 *
 * @param pages 0 if the table has no filter
 * @param pageBytesBefore the size of the pages of earlier groups
 */
record Group(
        int firstPartition,
        int endPartition,
        int firstPage,
        int pages,
        int pageBytes,
        int probes,
        long pageBytesBefore) {
    int pageOf(long hash) {
        return firstPage + BloomFilter.pageOf(hash, pages);
    }

    /** @param page the bits of the page that {@link #pageOf} returns for this hash */
    boolean mayContain(byte[] page, long hash) {
        return BloomFilter.ofBits(page, pageBytes, probes).mayContain(hash);
    }
}
