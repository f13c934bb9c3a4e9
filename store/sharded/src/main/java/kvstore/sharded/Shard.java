package kvstore.sharded;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.net.ClusterStore;
import org.jspecify.annotations.Nullable;

/**
 * A store that holds part of the keys. Writes are fenced: each is atomically conditional on the store's {@link
 * ListRecord}, so a delayed request from a client with an older record has no effect.
 */
interface Shard extends Closeable {
    /** Returns the underlying store, for reads and for transactions, which {@linkplain ShardedTransactions fence themselves}. */
    KeyValueStore store() throws IOException;

    /**
     * Writes a batch if the store has the given record. Returns whether the batch was written.
     *
     * @param record the expected record, from {@link ListRecord#bytes}
     */
    boolean write(WriteBatch batch, byte[] record) throws IOException;

    /**
     * Replaces the record by compare-and-set. Returns whether it was replaced.
     *
     * @param expected the expected record, or {@code null} if the store is expected to have none
     */
    boolean replaceRecord(byte @Nullable [] expected, byte[] next) throws IOException;

    /** Returns the values of the keys, in the same order and in stored form, which includes any TTL. */
    List<byte @Nullable []> values(List<byte[]> keys) throws IOException;

    /** Returns a view of the store that supports versions, conditions and watches. */
    default ClusterStore withVersions() throws IOException {
        throw new UnsupportedOperationException(
                "versions, conditions and watches come from a server; serve each store, and use ShardedStore.connect");
    }

    /** Returns a number greater than the version of every entry, or 0 if the store does not support versions. */
    default long revision() throws IOException {
        return 0;
    }

    /** Returns the store's record, or {@code null} if it has none. */
    default byte @Nullable [] record() throws IOException {
        return store().get(ReservedKeys.record());
    }
}
