package kvstore.history;

import org.jspecify.annotations.Nullable;

/**
 * The state of a key, as observed by a client or required by a condition.
 *
 * @param version the version; 0 if the key is absent, {@link #ANY} if it is present with any version
 * @param value the value, or {@code null} if it is unknown or irrelevant
 */
public record KeyState(String key, long version, @Nullable String value) {
    /** Matches every version except 0. */
    public static final long ANY = -1;

    public static KeyState absent(String key) {
        return new KeyState(key, 0, null);
    }

    public static KeyState present(String key) {
        return new KeyState(key, ANY, null);
    }

    boolean isAbsent() {
        return version == 0;
    }

    /** Whether this matches the state after the key's last change ({@code null} if there was none). */
    boolean fits(@Nullable Change last) {
        if (last == null || last.isGone()) {
            return isAbsent();
        }
        return !isAbsent()
                && (version == ANY || version == last.revision())
                && (value == null || value.equals(last.value()));
    }

    @Override
    public String toString() {
        if (isAbsent()) {
            return key + " is absent";
        }
        return key + (value == null ? " is present" : "=" + value) + (version == ANY ? "" : ", version " + version);
    }
}
