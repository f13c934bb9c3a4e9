package kvstore.net.store;

import kvstore.net.v1.Change;

/**
 * Rejects a change with a field that has no meaning for it, which a server would otherwise ignore. A single server checks
 * these rules before it evaluates a write, and a cluster before it proposes one. They never apply to the Raft log, in
 * which earlier releases have stored such changes.
 */
public final class WriteRules {
    private WriteRules() {}

    /**
     * Validates a put, a delete or a touch.
     *
     * @throws IllegalArgumentException if its fields contradict each other
     */
    public static void check(Change change) {
        boolean setsExpiry = change.getTtlMillis() != 0 || change.getDeadlineMillis() != 0;
        if (change.getKind() != Change.Kind.PUT && !change.getValue().isEmpty()) {
            throw new IllegalArgumentException("only a put has a value; omit it: kind=" + change.getKind());
        }
        if (change.getKind() == Change.Kind.DELETE && (setsExpiry || change.getKeepTtl())) {
            throw new IllegalArgumentException(
                    "a delete has no TTL; to delete a key later, touch it with a TTL: kind=" + change.getKind());
        }
        if (setsExpiry && change.getKeepTtl()) {
            throw new IllegalArgumentException("a put either keeps the TTL or sets a new one, but not both: ttlMillis="
                    + change.getTtlMillis() + ", deadlineMillis=" + change.getDeadlineMillis());
        }
        if (change.getAddsData()) {
            throw new IllegalArgumentException(
                    "adds_data is only for the commands of an extension; omit it: kind=" + change.getKind());
        }
    }
}
