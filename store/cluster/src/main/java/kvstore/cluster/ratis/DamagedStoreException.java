package kvstore.cluster.ratis;

import java.io.IOException;
import kvstore.CorruptionException;

/** Thrown if a member cannot start because its store is corrupt. Unlike a corrupt log, a snapshot can replace it. */
public final class DamagedStoreException extends IOException {
    private static final long serialVersionUID = 1L;

    private final CorruptionException corruption;

    DamagedStoreException(CorruptionException corruption) {
        this(String.valueOf(corruption.getMessage()), corruption);
    }

    public DamagedStoreException(String message, CorruptionException corruption) {
        super(message, corruption);
        this.corruption = corruption;
    }

    public CorruptionException corruption() {
        return corruption;
    }
}
