package kvstore.filter;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import kvstore.memtable.MembershipFilter;

/**
 * A Bloom filter over the keys of a memtable. Most lookups are for keys that are not in the memtable. A search
 * visits four pages of the index to establish that, and this filter reads one word.
 *
 * <p>All bits of a key are in one 64-bit word (a blocked filter; Putze, Sanders, Singler: Cache-, Hash- and
 * Space-Efficient Bloom Filters, 2007), so adding a key is a single write. The false positive rate is higher
 * than that of a standard filter, but this filter is never persisted and need not be compact.
 *
 * <p><b>Threads.</b> One thread at a time adds keys, and any number query.
 */
public final class MemtableFilter implements MembershipFilter {
    /** Memtable bytes per 64-bit filter word. With 100-byte values, this gives 19 bits per key. */
    private static final int MEMTABLE_BYTES_A_WORD = 512;

    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] words;

    /** @param memtableBytes the size at which the memtable is full */
    public MemtableFilter(long memtableBytes) {
        this.words = new long[(int) Math.max(1, memtableBytes / MEMTABLE_BYTES_A_WORD)];
    }

    @Override
    public void add(byte[] key, int offset, int length) {
        long hash = KeyHash.hash(key, offset, length);
        int word = word(hash);
        WORDS.setRelease(words, word, words[word] | bits(hash));
    }

    @Override
    public boolean mayContain(byte[] key) {
        long hash = KeyHash.hash(key, 0, key.length);
        long bits = bits(hash);
        return ((long) WORDS.getAcquire(words, word(hash)) & bits) == bits;
    }

    @Override
    public long memoryBytes() {
        return 8L * words.length;
    }

    /** Selects a word using the upper half of the hash. */
    private int word(long hash) {
        return (int) (((hash >>> 32) * words.length) >>> 32);
    }

    /** Returns a mask of four bits (fewer if they coincide), selected by the lower half of the hash. */
    private static long bits(long hash) {
        return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12)) | (1L << (hash >>> 18));
    }
}
