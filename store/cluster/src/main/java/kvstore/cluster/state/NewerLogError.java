package kvstore.cluster.state;

import java.io.IOException;

/** Creates the error for log content that this version does not know. Skipping it would make the replica diverge. */
final class NewerLogError {
    private NewerLogError() {}

    static IOException has(String what) {
        return new IOException("the group's log has " + what + ", which this version does not know; use a newer one");
    }
}
