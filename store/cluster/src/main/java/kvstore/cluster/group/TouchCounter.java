package kvstore.cluster.group;

import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/**
 * Counts touches, the changes that only renew a TTL. A touch is small in the log, but makes the store rewrite the whole
 * value.
 */
public final class TouchCounter {
    /** Maximum number of touches in a write, which bounds the bytes that the store rewrites. */
    public static final int MAX_IN_WRITE = 100;

    private TouchCounter() {}

    public static int in(Write write) {
        int touches = 0;
        for (Change change : write.getChangesList()) {
            touches += change.getKind() == Change.Kind.TOUCH ? 1 : 0;
        }
        return touches;
    }
}
