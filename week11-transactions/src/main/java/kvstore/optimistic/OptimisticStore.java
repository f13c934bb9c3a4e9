package kvstore.optimistic;

import java.io.IOException;
import java.time.Duration;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * Adds optimistic transactions to a store, using only its snapshots and atomic batches.
 *
 * <p>Every write holds the commit lock, so no write can fall between a transaction's validation and its batch. The
 * wrapped store must not be written directly.
 */
public final class OptimisticStore extends ForwardingStore {
    private final Isolation isolation;
    private final Object commitLock = new Object();

    public OptimisticStore(KeyValueStore store, Isolation isolation) {
        super(store);
        this.isolation = isolation;
    }

    /** Begins a transaction, which never times out. */
    @Override
    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
        return new OptimisticTransaction(store, isolation, commitLock);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        write(new WriteBatch().put(key, value));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        write(new WriteBatch().delete(key));
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        write(batch, null);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        synchronized (commitLock) {
            store.write(batch, trace);
        }
    }
}
