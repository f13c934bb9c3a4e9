package kvstore.net.link;

/** Names that a server lists in its handshake. */
public final class Features {
    /** The feature of a cluster whose keys are all in this protocol. */
    public static final String NO_ETCD = "no-etcd";

    /** The feature of a cluster whose keys are all in one Raft group. */
    public static final String UNSHARDED = "unsharded";

    private Features() {}
}
