/**
 * A replicated group, independent of the consensus implementation. {@link kvstore.cluster.group.GroupMember} is one
 * node's replica: it batches writes into log entries, which {@link kvstore.cluster.group.StoreMachine} applies. The log
 * is accessed only through {@link kvstore.consensus.Consensus}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.group;

import org.jspecify.annotations.NullMarked;
