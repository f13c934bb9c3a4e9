package kvstore.history;

import org.jspecify.annotations.Nullable;

/**
 * A change to one key.
 *
 * @param revision the position in the order of all changes; for a put, also the entry's version
 * @param value the new value, or {@code null} if the key was removed
 * @param expired whether the key was removed because its TTL expired
 */
public record Change(long revision, String key, @Nullable String value, boolean expired) {
    public static Change put(long revision, String key, String value) {
        return new Change(revision, key, value, false);
    }

    public static Change delete(long revision, String key) {
        return new Change(revision, key, null, false);
    }

    public static Change expire(long revision, String key) {
        return new Change(revision, key, null, true);
    }

    boolean isGone() {
        return value == null;
    }

    @Override
    public String toString() {
        return (isGone() ? (expired ? "expiry of " : "deletion of ") + key : key + "=" + value) + ", version "
                + revision;
    }
}
