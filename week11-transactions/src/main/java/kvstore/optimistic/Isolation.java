package kvstore.optimistic;

import java.util.Locale;

/** An isolation level: what a transaction reads, and what its commit validates. Every level buffers its writes. */
public enum Isolation {
    /** Reads the latest committed data, and validates nothing. */
    READ_COMMITTED,

    /** Reads a snapshot, and validates the keys that it wrote: the first committer wins. Allows write skew. */
    SNAPSHOT,

    /** Reads a snapshot, and validates the keys that it read. Allows phantoms. */
    KEY_VALIDATION,

    /** Reads a snapshot, and validates the keys and ranges that it read. */
    SERIALIZABLE;

    /** Returns the name in lower case, such as {@code read-committed}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
