package kvstore.net;

/**
 * Thrown when an atomic write or a transaction spans {@linkplain Slots hash slots} that the store cannot commit
 * together. Nothing was written, and keys with a common hash tag avoid the error.
 *
 * <p>Sharded servers always require one hash tag. A cluster throws this mainly if a write across shards has too many
 * conditions.
 */
public final class CrossSlotException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public CrossSlotException(String message) {
        super(message);
    }
}
