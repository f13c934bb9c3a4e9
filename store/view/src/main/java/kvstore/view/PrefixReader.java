package kvstore.view;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StoreTransaction;
import kvstore.explain.Trace;
import kvstore.internal.ForwardingCursor;
import org.jspecify.annotations.Nullable;

/** Adds a key space's prefix to the keys that it passes to a reader, and removes it from the keys that it returns. */
class PrefixReader implements Reader {
    final KeySpace space;
    private final Reader reader;

    PrefixReader(KeySpace space, Reader reader) {
        this.space = space;
        this.reader = Objects.requireNonNull(reader);
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return reader.get(space.toStored(key));
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        return reader.get(space.toStored(key), trace);
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return reader.getAll(keys.stream().map(space::toStored).toList());
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return reader.find(space.toStored(key));
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return new PrefixCursor(reader.scan(space.toStored(range)));
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) throws IOException {
        return new PrefixCursor(reader.scan(space.toStored(range), trace));
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return new PrefixCursor(reader.scanReverse(space.toStored(range)));
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) throws IOException {
        return new PrefixCursor(reader.scanReverse(space.toStored(range), trace));
    }

    private final class PrefixCursor extends ForwardingCursor {
        PrefixCursor(Cursor cursor) {
            super(cursor);
        }

        @Override
        public byte[] key() {
            return space.fromStored(cursor.key());
        }
    }

    /** A key space in a store. */
    static final class OfStore extends PrefixReader implements KeySpace.View {
        private final KeyValueStore store;

        OfStore(KeySpace space, KeyValueStore store) {
            super(space, store);
            this.store = store;
        }

        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            store.put(space.toStored(key), value);
        }

        @Override
        public void put(byte[] key, byte[] value, Duration timeToLive) throws IOException {
            store.put(space.toStored(key), value, timeToLive);
        }

        @Override
        public void delete(byte[] key) throws IOException {
            store.delete(space.toStored(key));
        }

        @Override
        public void deleteRange(KeyRange range) throws IOException {
            store.deleteRange(space.toStored(range));
        }
    }

    /** A key space in a transaction. */
    static final class OfTransaction extends PrefixReader implements KeySpace.View {
        private final StoreTransaction transaction;

        OfTransaction(KeySpace space, StoreTransaction transaction) {
            super(space, transaction);
            this.transaction = transaction;
        }

        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            transaction.put(space.toStored(key), value);
        }

        @Override
        public void put(byte[] key, byte[] value, Duration timeToLive) throws IOException {
            transaction.put(space.toStored(key), value, timeToLive);
        }

        @Override
        public void delete(byte[] key) throws IOException {
            transaction.delete(space.toStored(key));
        }

        @Override
        public void deleteRange(KeyRange range) throws IOException {
            transaction.deleteRange(space.toStored(range));
        }
    }
}
