package kvstore.net;

/**
 * Thrown when an atomic write or a transaction spans {@linkplain Slots hash slots} that the store cannot commit
 * together. Nothing was written, and keys with a common hash tag avoid the error.
 *
 * <p>Sharded servers always require one hash tag. A cluster throws this only if the write has too many conditions, or
 * if it cannot use two-phase commit yet because a node is down or runs an older release.
 */
public final class CrossSlotException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public CrossSlotException(String message) {
        super(message);
    }
}
