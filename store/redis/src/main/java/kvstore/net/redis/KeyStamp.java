package kvstore.net.redis;

import kvstore.net.v1.Found;

/**
 * The state of a key that {@code WATCH} compares.
 *
 * @param exists detects an expiry, which is not a write
 */
record KeyStamp(long stamp, boolean exists) {
    /** Differs from the stamp of every key. */
    static final KeyStamp CHANGED = new KeyStamp(-1, false);

    /** An absent key on a server that reports no stamps. It may have been created and deleted since. */
    static final KeyStamp UNKNOWN = new KeyStamp(0, false);

    static KeyStamp of(Found stored) {
        // During a rolling upgrade from 0.7.0, the leader may not report stamps yet.
        long stamp = stored.getStamp() != 0 ? stored.getStamp() : stored.getVersion();
        return new KeyStamp(stamp, stored.hasValue());
    }
}
