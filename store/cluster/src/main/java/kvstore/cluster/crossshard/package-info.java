/**
 * Atomic writes and consistent reads across shards. {@link kvstore.cluster.crossshard.Coordinator} runs two-phase
 * commit, and {@link kvstore.cluster.crossshard.ConsistentSnapshots} validates that the snapshots of several shards show
 * one instant.
 *
 * <p>The package depends only on a replica, a timer and {@link kvstore.cluster.crossshard.Shards}, so it also runs in
 * a deterministic simulation. Unless a class states otherwise, it is thread-safe and does not block.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.crossshard;

import org.jspecify.annotations.NullMarked;
