package kvstore.cli.store;

import java.io.IOException;
import java.time.Duration;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;

/** A {@link ForwardingStore} that also forwards transactions and range deletions, bypassing its own {@code write}. */
public abstract class TransparentStore extends ForwardingStore {
    protected TransparentStore(KeyValueStore store) {
        super(store);
    }

    @Override
    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
        return store.beginTransaction(timeout);
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        store.writeIf(reads, batch);
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        store.deleteRange(range);
    }
}
