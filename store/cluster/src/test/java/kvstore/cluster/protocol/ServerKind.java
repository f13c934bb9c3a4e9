package kvstore.cluster.protocol;

/** The deployments that serve the native protocol. */
enum ServerKind {
    SINGLE,
    STANDBY,
    CLUSTER,
    SHARDED_CLUSTER;

    boolean isCluster() {
        return this == CLUSTER || this == SHARDED_CLUSTER;
    }
}
