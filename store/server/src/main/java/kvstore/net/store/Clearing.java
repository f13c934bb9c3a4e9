package kvstore.net.store;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.link.MessageSizes;
import kvstore.net.memory.MemoryBudget;

/** Deletes all keys of a store in one batch. Nothing else may write to the store meanwhile. */
final class Clearing {
    /** The batch must also fit into one message to a standby. */
    private static final long MAX_BATCH_BYTES =
            Math.min(MemoryBudget.OF_PROCESS.maxRequestBytes(), MessageSizes.MAX_WRITE_BYTES / 2);

    private Clearing() {}

    static WriteBatch rangeDeletion() {
        return new WriteBatch().deleteRange(KeyRange.all());
    }

    /** Returns false, without a change, if the store has no range deletion and its keys do not fit into a batch. */
    static boolean clear(KeyValueStore store) throws IOException {
        try {
            store.write(rangeDeletion());
            return true;
        } catch (IllegalArgumentException tooManyKeysForATransaction) {
            return deleteEach(store);
        }
    }

    private static boolean deleteEach(KeyValueStore store) throws IOException {
        WriteBatch batch = new WriteBatch();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                if (WriteBatchInternal.operations(batch.delete(cursor.key())).byteSize() > MAX_BATCH_BYTES) {
                    return false;
                }
            }
        }
        store.write(batch);
        return true;
    }
}
