/**
 * Client request handling. {@link kvstore.cluster.requests.GroupService} serves the reads and writes of one group,
 * after {@link kvstore.cluster.requests.ClusterLimits} has rejected invalid keys and values.
 *
 * <p><b>Threads.</b> May be called from any thread; no method blocks.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.cluster.requests;

import org.jspecify.annotations.NullMarked;
