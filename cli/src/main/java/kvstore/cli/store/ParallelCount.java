package kvstore.cli.store;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.io.internal.BackgroundThreads;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys of a range with two threads, which scan from opposite ends until they meet. That divides the work
 * evenly, whatever the distribution of the keys. A range of less than one chunk needs no second thread.
 */
final class ParallelCount {
    private final Snapshot snapshot;
    private final int chunkKeys;

    /** The part of the range that is not in {@link #counted}. Both are guarded by this. */
    private KeyRange rest;

    private long counted;

    /** Set by the first thread that fails or reaches the other one. */
    private volatile boolean ended;

    ParallelCount(Snapshot snapshot, KeyRange range, int chunkKeys) {
        this.snapshot = snapshot;
        this.rest = range;
        this.chunkKeys = chunkKeys;
    }

    long count() throws IOException {
        try (Cursor ascending = snapshot.scan(rest())) {
            int first = skipChunk(ascending);
            if (first < chunkKeys) {
                return first;
            }
            var _ = claim(ascending.key(), false);
            countFromBothEnds(ascending);
        }
        try (Cursor middle = snapshot.scan(rest())) {
            long count = counted();
            while (middle.next()) {
                count++;
            }
            return count;
        }
    }

    private void countFromBothEnds(Cursor ascending) throws IOException {
        Cursor descending = snapshot.scanReverse(rest());
        FutureTask<@Nullable Void> other = new FutureTask<>(() -> {
            try (descending) {
                countChunks(descending, true);
            }
            return null;
        });
        BackgroundThreads.named("kv-count").execute(other);
        try (Closeable _ = () -> BackgroundThreads.ioResultOf(other)) {
            countChunks(ascending, false);
        }
    }

    private void countChunks(Cursor cursor, boolean descending) throws IOException {
        try {
            boolean claimed = true;
            while (claimed) {
                claimed = skipChunk(cursor) == chunkKeys && claim(cursor.key(), descending);
            }
        } finally {
            ended = true;
        }
    }

    private int skipChunk(Cursor cursor) throws IOException {
        int keys = 0;
        while (keys < chunkKeys && cursor.next()) {
            keys++;
        }
        return keys;
    }

    /** Counts the chunk that ends with a key, unless the other thread has counted a part of it. */
    private synchronized boolean claim(byte[] last, boolean descending) {
        if (ended || !rest.contains(last)) {
            return false;
        }
        rest = descending ? rest.before(last) : rest.after(last);
        counted += chunkKeys;
        return true;
    }

    private synchronized KeyRange rest() {
        return rest;
    }

    private synchronized long counted() {
        return counted;
    }
}
