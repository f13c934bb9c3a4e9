package kvstore.memtable;

import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.codec.Operations;

/** Receives versions of keys, each with the sequence number of the operation that wrote it. */
public interface VersionSink {
    /**
     * Adds a version. The sequence numbers of a key may arrive in any order, but must be unique.
     *
     * @throws IllegalArgumentException if the key is empty or longer than {@link Limits#MAX_KEY_BYTES}
     * @throws IllegalStateException if the memtable's capacity is exhausted, in which case it is unchanged
     */
    void put(long sequence, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength);

    /** Like {@link #put}, but adds a tombstone. */
    void delete(long sequence, byte[] key, int keyOffset, int keyLength);

    /**
     * Adds a range tombstone. From the first one on, all operations must be added by one thread at a time, in sequence
     * number order.
     *
     * @throws IllegalArgumentException if this sink accepts only single keys
     */
    default void deleteRange(long sequence, KeyRange range) {
        throw Operations.Kind.DELETE_RANGE.unsupported();
    }
}
