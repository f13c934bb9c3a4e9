package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/** A shard backed by an in-process store. All writes except transactions must go through this object. */
final class LocalShard implements Shard {
    private final KeyValueStore store;

    /** Held in shared mode for writes, and exclusively for replacing the record. */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    LocalShard(KeyValueStore store) {
        this.store = store;
    }

    @Override
    public KeyValueStore store() {
        return store;
    }

    @Override
    public boolean write(WriteBatch batch, byte[] record) throws IOException {
        return writeIf(record, batch, lock.readLock());
    }

    @Override
    public boolean replaceRecord(byte @Nullable [] expected, byte[] next) throws IOException {
        return writeIf(expected, new WriteBatch().put(ReservedKeys.record(), next), lock.writeLock());
    }

    private boolean writeIf(byte @Nullable [] expected, WriteBatch batch, Lock held) throws IOException {
        held.lock();
        try {
            if (!Arrays.equals(record(), expected)) {
                return false;
            }
            store.write(batch);
            return true;
        } finally {
            held.unlock();
        }
    }

    @Override
    public List<byte @Nullable []> values(List<byte[]> keys) throws IOException {
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        for (byte[] key : keys) {
            values.add(Batches.stored(store.find(key)));
        }
        return values;
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
