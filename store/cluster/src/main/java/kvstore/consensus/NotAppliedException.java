package kvstore.consensus;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a state machine that cannot apply a committed entry until its state has been repaired. The member keeps
 * running, and the proposer gets no result.
 */
public final class NotAppliedException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotAppliedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
