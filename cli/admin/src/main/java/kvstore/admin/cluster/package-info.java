/**
 * Cluster management for the commands in {@code kvstore.admin.cluster.command}. In a local cluster, each node is a separate
 * process, and the node directories share one parent. {@link kvstore.cluster.node.ClusterNode} is unaware of this
 * layout.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.cluster;

import org.jspecify.annotations.NullMarked;
