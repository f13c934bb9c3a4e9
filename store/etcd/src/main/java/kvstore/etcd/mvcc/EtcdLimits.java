package kvstore.etcd.mvcc;

/**
 * The limits of requests. They decide whether a command is applied, so they are part of the cluster's format: nodes
 * with different limits would diverge.
 */
public final class EtcdLimits {
    /** etcd's default, which {@link RequestLimits} may replace. */
    public static final int MAX_REQUEST_BYTES = 3 << 19;

    /** etcd's default for the comparisons of a transaction, and for the operations of each branch. */
    static final int MAX_OPERATIONS = 128;

    static final int MAX_KEY_BYTES = 32 << 10;

    /** The number of keys that one command may change at once, and that one lease may have. */
    static final int MAX_REVISION_KEYS = 100_000;

    /** The total size of those keys, which bounds the batch that is written. */
    static final int MAX_REVISION_KEY_BYTES = 16 << 20;

    /** The total size of the values of a lease. Before cluster format 5, also of those that a revision replaces. */
    static final int MAX_REVISION_VALUE_BYTES = 64 << 20;

    /** The records that a write may read, where each KiB of a record counts as one more. */
    static final int MAX_WRITE_READS = 500_000;

    static final int MAX_WRITE_RESPONSE_BYTES = 32 << 20;

    /** etcd's defaults. A shorter TTL is raised to the minimum. */
    static final long MIN_TTL_SECONDS = 2;

    static final long MAX_TTL_SECONDS = 9_000_000_000L;

    private EtcdLimits() {}

    /** Rejects a set of keys that is too large to be deleted in one revision. */
    static void checkRevision(long keys, long keyBytes, long valueBytes) {
        if (keys > MAX_REVISION_KEYS || keyBytes > MAX_REVISION_KEY_BYTES || valueBytes > MAX_REVISION_VALUE_BYTES) {
            throw EtcdError.TOO_LARGE.exception();
        }
    }
}
