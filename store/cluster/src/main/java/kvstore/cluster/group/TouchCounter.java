package kvstore.cluster.group;

import com.google.protobuf.ByteString;
import java.io.IOException;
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

    /** Returns the size of the values that a write touches, as far as this replica has applied them. */
    static long rewrittenBytes(Write write, GroupMember member) {
        long bytes = 0;
        for (int i = 0; i < write.getChangesCount(); i++) {
            Change change = write.getChanges(i);
            bytes += change.getKind() == Change.Kind.TOUCH ? valueBytes(change.getKey(), member) : 0;
        }
        return bytes;
    }

    private static int valueBytes(ByteString key, GroupMember member) {
        try {
            return member.get(key).getValue().size();
        } catch (IOException unreadable) {
            return 0; // this is only an estimate; applying the write reports a moved or corrupt key
        }
    }
}
