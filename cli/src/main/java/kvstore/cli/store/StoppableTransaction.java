package kvstore.cli.store;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.StoreTransaction;
import org.jspecify.annotations.Nullable;

/** A transaction whose scans, writes and commit throw once a {@link StopRequest} was made. */
final class StoppableTransaction implements StoreTransaction {
    private final StoreTransaction transaction;
    private final StopRequest stop;

    StoppableTransaction(StoreTransaction transaction, StopRequest stop) {
        this.transaction = transaction;
        this.stop = stop;
    }

    private StoreTransaction unlessStopped() throws IOException {
        stop.check();
        return transaction;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return unlessStopped().get(key);
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return unlessStopped().getAll(keys);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return unlessStopped().find(key);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return new StoppableCursor(transaction.scan(range), stop);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return new StoppableCursor(transaction.scanReverse(range), stop);
    }

    @Override
    public Reader unchecked() {
        return transaction.unchecked();
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        unlessStopped().put(key, value);
    }

    @Override
    public void put(byte[] key, byte[] value, Duration timeToLive) throws IOException {
        unlessStopped().put(key, value, timeToLive);
    }

    @Override
    public void putKeepingTtl(byte[] key, byte[] value) throws IOException {
        unlessStopped().putKeepingTtl(key, value);
    }

    @Override
    public void delete(byte[] key) throws IOException {
        unlessStopped().delete(key);
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        unlessStopped().deleteRange(range);
    }

    @Override
    public void commit() throws IOException {
        try (transaction) {
            unlessStopped().commit();
        }
    }

    @Override
    public void close() throws IOException {
        transaction.close();
    }
}
