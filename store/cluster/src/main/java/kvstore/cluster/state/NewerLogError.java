package kvstore.cluster.state;

import java.io.IOException;

/** The error for log content that this version does not know. Skipping it would make the replica diverge. */
public final class NewerLogError extends IOException {
    private static final long serialVersionUID = 1;

    private NewerLogError(String message) {
        super(message);
    }

    static IOException has(String what) {
        return new NewerLogError("the group's log has " + what + ", which this version does not know; use a newer one");
    }
}
