package kvstore.bench.peers;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.bench.store.SubjectProvider.Settings;
import kvstore.bench.workload.Transfers;
import org.jspecify.annotations.Nullable;

/** Benchmark adapter for transactions and range deletion in the {@code leveled} engine. */
record LeveledTransactions(KeyValueStore store) implements TransactionsWorker.Store {
    static LeveledTransactions open(Path directory, Settings settings) throws IOException {
        return new LeveledTransactions(StorageEngine.named("leveled").open(directory, settings.storeOptions()));
    }

    @Override
    public Transfers.Bank bank() {
        return new Transfers.StoreBank(store);
    }

    @Override
    public void flush() throws IOException {
        store.flush();
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) throws IOException {
        store.deleteRange(KeyRange.of(from, to));
    }

    @Override
    public byte @Nullable [] firstKey(byte[] from) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.of(from, null))) {
            return cursor.next() ? cursor.key() : null;
        }
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
