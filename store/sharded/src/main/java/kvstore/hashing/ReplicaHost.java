package kvstore.hashing;

/**
 * A node that can hold replicas.
 *
 * @param zone the node's failure domain, such as a rack; empty if zones are not configured
 */
public record ReplicaHost(String name, String zone) {}
