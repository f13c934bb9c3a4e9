/**
 * A complete node, assembled by {@link kvstore.cluster.node.ClusterNode}. {@code ClusterService} serves client
 * requests, and {@code NodeEndpoint} serves calls from operators and other nodes. {@link
 * kvstore.cluster.node.NodeClient} makes those calls.
 *
 * <p><b>Threads.</b> May be called from any thread.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.cluster.node;

import org.jspecify.annotations.NullMarked;
