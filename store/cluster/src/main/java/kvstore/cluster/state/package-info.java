/**
 * The replicated state of a Raft group: {@link kvstore.cluster.state.GroupStore} applies log entries to a local store.
 * The package is independent of the consensus protocol and deterministic: nothing depends on the node, its clock or
 * randomness.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.cluster.state;

import org.jspecify.annotations.NullMarked;
