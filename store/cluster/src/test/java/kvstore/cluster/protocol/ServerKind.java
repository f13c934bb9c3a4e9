package kvstore.cluster.protocol;

/** The deployments that serve the native protocol. */
enum ServerKind {
    SINGLE,
    STANDBY,
    /** One of several single servers over which the clients distribute the keys. */
    SHARDED,
    CLUSTER,
    SHARDED_CLUSTER;

    boolean isCluster() {
        return this == CLUSTER || this == SHARDED_CLUSTER;
    }
}
