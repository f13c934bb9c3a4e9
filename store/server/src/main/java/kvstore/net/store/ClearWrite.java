package kvstore.net.store;

import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/**
 * The write that deletes all keys of a cluster. As a write, it is numbered, retried, forwarded and committed across
 * shards like any other.
 */
public final class ClearWrite {
    private ClearWrite() {}

    public static Write create() {
        return Write.newBuilder()
                .addChanges(Change.newBuilder().setKind(Change.Kind.CLEAR))
                .build();
    }

    /** Returns whether a write does nothing but delete all keys. */
    public static boolean is(Write write) {
        return write.getChangesCount() == 1 && write.getConditionsCount() == 0 && isIn(write);
    }

    /** Returns whether a write deletes all keys, or is a step of two-phase commit whose part does. */
    public static boolean isIn(Write write) {
        int changes = write.getChangesCount();
        return changes > 0 && write.getChanges(changes - 1).getKind() == Change.Kind.CLEAR;
    }
}
