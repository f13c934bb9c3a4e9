package kvstore.sorted;

import org.jspecify.annotations.Nullable;

/**
 * The sentinel that a lookup in one memtable or table returns for a deleted key. It ends the search, whatever older
 * tables contain. A lookup returns the value, {@code null} (no entry here, so the search continues), or this sentinel,
 * which is compared by identity. A result object would cost an allocation on every read.
 */
public final class Tombstone {
    /** The sentinel. Never returned to users of the store. */
    public static final byte[] MARK = new byte[0];

    private Tombstone() {}

    @SuppressWarnings("ReferenceEquality") // the mark is a sentinel
    public static boolean is(byte @Nullable [] answer) {
        return answer == MARK;
    }
}
