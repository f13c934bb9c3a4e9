/**
 * Request routing in a sharded cluster: which shard owns a key, and how a write, scan or watch spans several shards.
 * The package does not know which nodes hold the replicas.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.scatter;

import org.jspecify.annotations.NullMarked;
