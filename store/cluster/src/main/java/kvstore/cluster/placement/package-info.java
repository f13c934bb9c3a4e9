/**
 * Placement of replicas and leaders. {@link kvstore.cluster.placement.Balancer} shards the data and moves one replica
 * or vote at a time; {@link kvstore.cluster.placement.LeadershipTransfer} moves leadership off a node.
 *
 * <p><b>Threads.</b> May be called from any thread. The leader of the first group makes the decisions.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.placement;

import org.jspecify.annotations.NullMarked;
