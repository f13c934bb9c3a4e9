/**
 * Starts a cluster on one machine, with a process for each node. {@code ClusterMain} puts the router on week 8's Raft
 * groups.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.launch;

import org.jspecify.annotations.NullMarked;
