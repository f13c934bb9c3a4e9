package kvstore;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a transaction is aborted because data that it read have changed, or because its snapshot was lost.
 * Nothing was written, the store is unaffected, and the transaction can be run again from the start.
 */
public final class ConflictException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable KeyRange range;

    /** Creates an exception for a change in a range that the transaction read. */
    public ConflictException(KeyRange changed) {
        super("the transaction was aborted because " + changed.describe() + " changed after it was read; run it again");
        this.range = changed;
    }

    /** Creates an exception for a transaction that cannot be validated, for example after a lost connection. */
    public ConflictException(IOException cause) {
        super("the transaction was aborted: " + cause.getMessage() + "; run it again", cause);
        this.range = null;
    }

    /** Returns a range in which data changed, or empty if the transaction could not be validated. */
    public Optional<KeyRange> range() {
        return Optional.ofNullable(range);
    }
}
