package kvstore.cli.transfer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kvstore.Limits;

/** A validated key-value pair to import, with an optional TTL or deadline. The entry owns both arrays. */
public final class ImportEntry {
    private final byte[] key;
    private final byte[] value;
    private final Optional<Duration> timeToLive;
    private final Optional<Instant> deadline;

    public ImportEntry(byte[] key, byte[] value) {
        this(key, value, Optional.empty(), Optional.empty());
    }

    public ImportEntry(byte[] key, byte[] value, Optional<Duration> timeToLive, Optional<Instant> deadline) {
        Limits.checkKey(key);
        Limits.checkValue(value);
        this.key = key;
        this.value = value;
        this.timeToLive = timeToLive;
        this.deadline = deadline;
    }

    public byte[] key() {
        return key;
    }

    public byte[] value() {
        return value;
    }

    /** The TTL, which counts from the moment of the import. */
    public Optional<Duration> timeToLive() {
        return timeToLive;
    }

    /** The absolute time after which the entry is expired; an alternative to {@link #timeToLive}. */
    public Optional<Instant> deadline() {
        return deadline;
    }
}
