package kvstore.net.link;

/** Names that a server lists in its handshake. */
public final class Features {
    /** The feature of a cluster whose keys are all in this protocol. */
    public static final String NO_ETCD = "no-etcd";

    private Features() {}
}
