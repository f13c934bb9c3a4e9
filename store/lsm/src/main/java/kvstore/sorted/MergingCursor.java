package kvstore.sorted;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A k-way merge of entry cursors that returns each key once, in key order. If several sources contain a key, the entry
 * of the newest source is returned and the older entries are skipped. Tombstones are returned like other entries,
 * because they may have to shadow entries outside this merge. A caller whose sources cover all the data can skip them
 * with {@link #nextLive}.
 *
 * <p><b>Errors.</b> After an {@code IOException}, {@link #next} may be retried if the sources allow it.
 *
 * <p><b>Lifecycle.</b> The cursor owns its sources, and {@link #close} closes them all.
 */
public final class MergingCursor extends EntryCursor {
    /*
     * A loser tree over the sources' current keys (Knuth, The Art of Computer Programming 3, 5.4.1). The k sources are
     * the leaves k … 2k-1 of a binary tree in which the parent of node n is n/2. Each inner node 1 … k-1 holds the
     * source that lost the match there, and losers[0] holds the overall winner, which supplies the current entry. After
     * the winner advances, only the matches on its path to the root are replayed: about log2(k), and none for a single
     * source.
     *
     * Invariants:
     * 1. On equal keys the newer source wins, and the older source's entry is marked hidden. An older source cannot
     *    win overall without first meeting a source with the same key, if there is one. A hidden winner therefore
     *    always has a newer entry for its key that was already returned or skipped.
     * 2. An exhausted source loses to every source that is not exhausted.
     */

    private final Source[] sources;
    private final Source[] losers;
    private final boolean descending;
    private int primed;
    private boolean closed;

    private MergingCursor(List<? extends EntryCursor> newestFirst, boolean descending) {
        this.sources = new Source[newestFirst.size()];
        for (int age = 0; age < sources.length; age++) {
            sources[age] = new Source(newestFirst.get(age), age);
        }
        this.losers = new Source[Math.max(sources.length, 1)];
        this.descending = descending;
    }

    /** Returns a merge of ascending sources. */
    public static MergingCursor ascending(List<? extends EntryCursor> newestFirst) {
        return new MergingCursor(newestFirst, false);
    }

    /** Returns a merge of descending sources. */
    public static MergingCursor descending(List<? extends EntryCursor> newestFirst) {
        return new MergingCursor(newestFirst, true);
    }

    @Override
    public boolean next() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        if (sources.length == 0) {
            return false;
        }
        if (primed < sources.length) {
            begin();
        } else if (losers[0].parked == null) { // a parked winner has not been shown, because reading it failed
            moveOn(losers[0]);
        }
        while (losers[0].hidden) {
            moveOn(losers[0]);
        }
        if (losers[0].ended) {
            return false;
        }
        losers[0].unpark();
        show(losers[0].cursor);
        return true;
    }

    /** Like {@link #next}, but skips tombstones. */
    public boolean nextLive() throws IOException {
        while (next()) {
            if (!isTombstone()) {
                return true;
            }
        }
        return false;
    }

    /** Closes all sources, even if one of them throws. Idempotent. */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        Throwable failure = null;
        for (Source source : sources) {
            try {
                source.cursor.close();
            } catch (IOException | RuntimeException e) {
                if (failure == null) {
                    failure = e;
                } else {
                    failure.addSuppressed(e);
                }
            }
        }
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure instanceof RuntimeException e) {
            throw e;
        }
    }

    private void begin() throws IOException {
        for (; primed < sources.length; primed++) {
            sources[primed].moveOn();
            sources[primed].park();
        }
        for (Source source : sources) {
            play(source);
        }
    }

    private void moveOn(Source winner) throws IOException {
        if (!winner.ended) {
            winner.moveOn();
            play(winner);
            if (winner.cursor.isParkable() && !winner.equals(losers[0])) {
                winner.park();
            }
        }
    }

    /**
     * Replays a source's matches from its leaf to the root. While the tree is being built, the first source to reach a
     * node stays there.
     */
    private void play(Source source) {
        Source winner = source;
        for (int node = (source.age + sources.length) >>> 1; node > 0; node >>>= 1) {
            Source other = losers[node];
            if (other == null) {
                losers[node] = winner;
                return;
            }
            if (!wins(winner, other)) {
                losers[node] = winner;
                winner = other;
            }
        }
        losers[0] = winner;
    }

    /**
     * Returns whether {@code one} precedes {@code other} in the scan direction. An exhausted source loses. On equal
     * keys, the newer source (the lower age) wins, and the older one is marked hidden.
     */
    private boolean wins(Source one, Source other) {
        if (one.ended || other.ended) {
            return other.ended;
        }
        int order = one.compareTo(other);
        if (order != 0) {
            return (order < 0) != descending;
        }
        boolean newer = one.age < other.age;
        (newer ? other : one).hidden = true;
        return newer;
    }

    /** A source cursor with the cached prefix of its current key. */
    private static final class Source {
        final EntryCursor cursor;

        /** 0 for the newest. */
        final int age;

        /**
         * With {@link #neck}, the first 16 bytes of the key, padded with zeros. They decide most comparisons in
         * registers, which made a long scan over three sources a quarter faster.
         */
        long head;

        long neck;
        boolean hidden;
        boolean ended;

        /** The cursor that has dropped this source's block. With huge values, one block for each source would not fit. */
        @Nullable
        EntryCursor parked;

        Source(EntryCursor cursor, int age) {
            this.cursor = cursor;
            this.age = age;
        }

        void park() {
            if (!ended && cursor.isParkable()) {
                parked = cursor.origin();
                parked.park();
            }
        }

        void unpark() throws IOException {
            if (parked != null) {
                parked.unpark();
                parked = null;
            }
        }

        void moveOn() throws IOException {
            unpark();
            boolean more = cursor.next();
            hidden = false;
            if (more) {
                byte[] key = cursor.keyArray();
                int keyOffset = cursor.keyOffset();
                int keyLength = cursor.keyLength();
                head = KeyPrefix.of(key, keyOffset, keyLength);
                neck = KeyPrefix.of(key, keyOffset + Long.BYTES, keyLength - Long.BYTES);
            } else {
                ended = true;
            }
        }

        /** Compares the current keys of the two sources. */
        int compareTo(Source other) {
            if (head != other.head) {
                return Long.compareUnsigned(head, other.head);
            }
            if (neck != other.neck) {
                return Long.compareUnsigned(neck, other.neck);
            }
            return Arrays.compareUnsigned(
                    cursor.keyArray(),
                    cursor.keyOffset(),
                    cursor.keyOffset() + cursor.keyLength(),
                    other.cursor.keyArray(),
                    other.cursor.keyOffset(),
                    other.cursor.keyOffset() + other.cursor.keyLength());
        }
    }
}
