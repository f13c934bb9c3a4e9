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

    static KeyStamp of(Found stored) {
        return new KeyStamp(stored.getStamp(), stored.hasValue());
    }

    /** Returns false if the server reports no stamps, as a standby does. */
    boolean isKnown() {
        return stamp != 0;
    }
}
