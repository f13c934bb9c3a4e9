package kvstore.net;

import java.time.Duration;
import java.util.Optional;
import kvstore.net.v1.Found;
import org.jspecify.annotations.Nullable;

/** The result of reading a key from a cluster or server: its value, version and TTL, or its absence. Immutable. */
public final class ClusterEntry {
    private final Found found;

    private ClusterEntry(Found found) {
        this.found = found;
    }

    static ClusterEntry of(Found found) {
        return new ClusterEntry(found);
    }

    public boolean isPresent() {
        return found.hasValue();
    }

    /** A copy of the value, or {@code null} if the key is missing. */
    public byte @Nullable [] value() {
        return found.hasValue() ? found.getValue().toByteArray() : null;
    }

    /**
     * The version, which grows with each change of the key, and is never reused, even if the key is deleted and created
     * again. 0 if the key is missing. At a single server, it can also grow without a change, and does so when the
     * server restarts.
     */
    public long version() {
        return found.getVersion();
    }

    /** The time until the entry expires; empty if it does not. */
    public Optional<Duration> timeToLive() {
        return found.getTtlMillis() == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(found.getTtlMillis()));
    }

    /** The maximum age of the data when the node answered. Zero unless a stale read was allowed. */
    public Duration staleness() {
        return Duration.ofMillis(found.getStalenessMillis());
    }

    Found message() {
        return found;
    }

    /** Omits the value, because the string may be logged. */
    @Override
    public String toString() {
        return isPresent()
                ? "entry of " + found.getValue().size() + " bytes with version " + version()
                        + timeToLive().map(left -> ", expires in " + left).orElse("")
                : "no entry";
    }
}
