package kvstore.net.redis;

import kvstore.net.v1.Found;

/**
 * The state of a key that {@code WATCH} compares. The version is not enough, because a change of the TTL keeps it.
 *
 * @param version 0 if the key is absent
 * @param deadlineMillis by the store's clock; 0 if the key does not expire
 */
record KeyStamp(long version, long deadlineMillis) {
    private static final long UNKNOWN = -1;

    static final KeyStamp ABSENT = new KeyStamp(0, 0);

    /** Differs from the stamp of every stored or absent key. */
    static final KeyStamp CHANGED = new KeyStamp(UNKNOWN, UNKNOWN);

    static KeyStamp of(Found stored) {
        long deadline = Math.max(stored.getDeadlineMillis(), stored.getLogicalDeadlineMillis());
        return new KeyStamp(stored.getVersion(), deadline == 0 && stored.getTtlMillis() != 0 ? UNKNOWN : deadline);
    }

    /** Returns false for an expiring key from an older node, which reports only the remaining TTL. */
    boolean isDeadlineKnown() {
        return deadlineMillis != UNKNOWN;
    }

    KeyStamp withoutDeadline() {
        return new KeyStamp(version, 0);
    }
}
