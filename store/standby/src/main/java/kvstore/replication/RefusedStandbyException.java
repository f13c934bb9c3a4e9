package kvstore.replication;

import java.io.IOException;
import kvstore.replication.v1.Refusal;

/** Thrown when a leader permanently rejects a standby. The message describes the remedy. */
public final class RefusedStandbyException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Refusal.Reason reason;

    RefusedStandbyException(Refusal refusal) {
        super(refusal.getMessage());
        this.reason = refusal.getReason();
    }

    public Refusal.Reason reason() {
        return reason;
    }
}
