package kvstore.sharded;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import kvstore.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * A k-way merge of cursors in key order. It holds only one entry per cursor in memory.
 *
 * <p><b>Errors.</b> If any cursor fails, the merged cursor fails permanently, because a partial result would look
 * complete.
 */
public final class MergedCursor implements Cursor {
    /**
     * An input cursor, which is closed with the merged cursor.
     *
     * @param counts selects the keys to take from this cursor, for when several cursors may contain the same key; other
     *     keys are skipped
     */
    public record Part(Cursor cursor, Predicate<byte[]> counts) {}

    /** An input and its current key. */
    private static final class Source {
        private final Part part;
        private byte[] key = {};

        Source(Part part) {
            this.part = part;
        }
    }

    private final List<Source> sources;
    private final PriorityQueue<Source> ahead;

    private boolean begun;
    private boolean closed;
    private @Nullable Source current;
    private @Nullable IOException failure;

    private MergedCursor(List<Source> sources, Comparator<Source> order) {
        this.sources = sources;
        this.ahead = new PriorityQueue<>(order);
    }

    /**
     * Merges cursors that have not been advanced yet.
     *
     * @param descending true if all cursors are descending, false if all are ascending
     */
    public static MergedCursor of(List<Part> parts, boolean descending) {
        Comparator<Source> order = (one, two) -> Arrays.compareUnsigned(one.key, two.key);
        return new MergedCursor(parts.stream().map(Source::new).toList(), descending ? order.reversed() : order);
    }

    @Override
    public boolean next() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        if (failure != null) {
            throw new IOException("the scan has failed; restart it: " + failure.getMessage(), failure);
        }
        try {
            return nextOfAll();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    private boolean nextOfAll() throws IOException {
        if (!begun) {
            begun = true;
            for (Source source : sources) {
                advance(source);
            }
        } else if (current != null) {
            advance(current);
        }
        current = ahead.poll();
        return current != null;
    }

    /** Advances a cursor to its next selected key and, if there is one, returns the cursor to the queue. */
    private void advance(Source source) throws IOException {
        while (source.part.cursor().next()) {
            source.key = source.part.cursor().key();
            if (source.part.counts().test(source.key)) {
                ahead.add(source);
                return;
            }
        }
    }

    @Override
    public byte[] key() {
        return source().key.clone();
    }

    @Override
    public byte[] value() {
        return source().part.cursor().value();
    }

    @Override
    public Optional<Duration> timeToLive() {
        return source().part.cursor().timeToLive();
    }

    @Override
    public Optional<Instant> expiry() {
        return source().part.cursor().expiry();
    }

    private Source source() {
        if (closed || current == null) {
            throw new IllegalStateException("the cursor is not on an entry");
        }
        return current;
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            Shards.closeAll(sources.stream().map(source -> source.part.cursor()).toList());
        }
    }
}
