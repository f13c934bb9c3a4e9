/**
 * Cluster membership. {@link kvstore.cluster.members.Membership} adds and removes nodes, {@link
 * kvstore.cluster.members.Voters} promotes learners, and {@link kvstore.cluster.members.NodeIdentity} is a node's
 * persistent identity.
 *
 * <p><b>Threads.</b> May be called from any thread. The leader makes one change at a time.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.cluster.members;

import org.jspecify.annotations.NullMarked;
