package kvstore;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Iterates over entries in key order. It starts before the first entry:
 *
 * <pre>{@code
 * try (Cursor cursor = store.scan(KeyRange.all())) {
 *     while (cursor.next()) {
 *         use(cursor.key(), cursor.value());
 *     }
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Lifecycle.</b> Close the cursor, because it retains old versions and tables.
 */
public interface Cursor extends Closeable {
    /** Advances to the next entry. Returns {@code false} at the end and on all later calls. */
    boolean next() throws IOException;

    /**
     * Returns the key of the current entry, as a new array.
     *
     * @throws IllegalStateException before the first {@link #next} and after the last
     */
    byte[] key();

    /** Returns the value of the current entry, as a new array. Throws like {@link #key}. */
    byte[] value();

    /** Returns the remaining TTL of the current entry, or empty if it does not expire. Throws like {@link #key}. */
    default Optional<Duration> timeToLive() {
        return Optional.empty();
    }

    /**
     * Returns the last instant at which the current entry is valid, by the store's clock, or empty if it does not
     * expire. Throws like {@link #key}.
     */
    default Optional<Instant> expiry() {
        return timeToLive().map(left -> Instant.now().plus(left));
    }

    /**
     * Returns a lazy, sequential stream of the remaining keys and values. Closing the stream closes this cursor, so use
     * it in a {@code try}-with-resources statement. An {@link IOException} is thrown as {@link UncheckedIOException}.
     */
    default Stream<Map.Entry<byte[], byte[]>> stream() {
        var entries =
                new Spliterators.AbstractSpliterator<Map.Entry<byte[], byte[]>>(Long.MAX_VALUE, Spliterator.ORDERED) {
                    @Override
                    public boolean tryAdvance(Consumer<? super Map.Entry<byte[], byte[]>> action) {
                        try {
                            boolean found = next();
                            if (found) {
                                action.accept(Map.entry(key(), value()));
                            }
                            return found;
                        } catch (IOException e) {
                            throw new UncheckedIOException(e.getMessage(), e);
                        }
                    }
                };
        return StreamSupport.stream(entries, false).onClose(() -> {
            try {
                close();
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        });
    }

    @Override
    void close() throws IOException;
}
