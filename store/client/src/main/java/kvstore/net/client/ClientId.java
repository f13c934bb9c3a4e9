package kvstore.net.client;

import kvstore.net.StoreConnection;

/**
 * The client ID by which a cluster deduplicates writes. IDs are unique only within one cluster.
 *
 * @param value 0 if the server assigns no ID
 * @param cluster the cluster ID; empty if the server is not a cluster
 */
record ClientId(long value, String cluster) {
    static final ClientId NONE = new ClientId(0, "");

    /** Whether the server may belong to the cluster that assigned this ID. */
    boolean isKnownTo(StoreConnection server) {
        String there = server.cluster();
        return there.isEmpty() || cluster.isEmpty() || there.equals(cluster);
    }
}
