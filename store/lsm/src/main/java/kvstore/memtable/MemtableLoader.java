package kvstore.memtable;

import java.util.Arrays;
import kvstore.KeyRange;

/**
 * Bulk loader for a new memtable, used by log recovery. Individual inserts would each search the skip list, with a
 * cache miss at every step. The loader instead collects the versions, sorts them and links them in one pass. A store
 * with 330,000 random keys in its log opens in 270 ms instead of 430 ms.
 *
 * <p>Each version gets its own node, so an overwrite takes about 30 bytes more than with a normal insert.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class MemtableLoader implements VersionSink {
    private final Memtable memtable = new Memtable(); // no filter: populating one would slow down every open
    private int[] nodes = new int[64];
    private int count;

    @Override
    public void put(
            long sequence, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        Memtable.checkKey(keyLength);
        memtable.ranges().put(sequence, key, keyOffset, keyLength);
        note(sequence, key, keyOffset, keyLength, memtable.values().add(value, valueOffset, valueLength));
    }

    @Override
    public void delete(long sequence, byte[] key, int keyOffset, int keyLength) {
        Memtable.checkKey(keyLength);
        note(sequence, key, keyOffset, keyLength, Versions.TOMBSTONE);
    }

    @Override
    public void deleteRange(long sequence, KeyRange range) {
        memtable.deleteRange(sequence, range);
    }

    /** Returns the number of versions added. */
    public int count() {
        return count;
    }

    /** Builds and returns the memtable. The loader must not be used afterwards. */
    public Memtable finish() {
        NodeSort.sort(memtable.list().nodes(), nodes, count);
        memtable.list().linkAll(nodes, count);
        nodes = new int[0];
        count = 0;
        return memtable;
    }

    private void note(long sequence, byte[] key, int keyOffset, int keyLength, int value) {
        if (count == nodes.length) {
            nodes = Arrays.copyOf(nodes, 2 * count);
        }
        nodes[count++] = memtable.list().createUnlinked(sequence, key, keyOffset, keyLength, value);
    }
}
