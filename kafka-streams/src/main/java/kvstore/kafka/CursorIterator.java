package kvstore.kafka;

import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import kvstore.Cursor;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a {@link Cursor} to Kafka's iterator interface.
 *
 * <p><b>Threads.</b> Thread-safe, because a stream thread may close the store while a query thread iterates.
 */
final class CursorIterator implements KeyValueIterator<Bytes, byte[]> {
    private final String storeName;
    private final Cursor cursor;
    private final Consumer<CursorIterator> closeListener;
    private @Nullable KeyValue<Bytes, byte[]> next;
    private boolean closed;

    CursorIterator(String storeName, Cursor cursor, Consumer<CursorIterator> closeListener) {
        this.storeName = storeName;
        this.cursor = cursor;
        this.closeListener = closeListener;
    }

    @Override
    public synchronized boolean hasNext() {
        if (closed) {
            throw new InvalidStateStoreException("the iterator or its state store is closed: store=" + storeName);
        }
        try {
            if (next == null && cursor.next()) {
                next = KeyValue.pair(DataKeys.decode(cursor.key()), cursor.value());
            }
        } catch (IOException e) {
            throw new ProcessorStateException("cannot scan the state store " + storeName + ": " + e.getMessage(), e);
        }
        return next != null;
    }

    @Override
    public synchronized KeyValue<Bytes, byte[]> next() {
        KeyValue<Bytes, byte[]> entry = peek();
        next = null;
        return entry;
    }

    @Override
    public synchronized Bytes peekNextKey() {
        return peek().key;
    }

    private KeyValue<Bytes, byte[]> peek() {
        KeyValue<Bytes, byte[]> entry = hasNext() ? next : null;
        if (entry == null) {
            throw new NoSuchElementException();
        }
        return entry;
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            cursor.close();
        } catch (IOException e) {
            throw new ProcessorStateException("cannot close an iterator of the state store " + storeName, e);
        } finally {
            closeListener.accept(this);
        }
    }
}
