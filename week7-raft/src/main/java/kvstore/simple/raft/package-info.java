/**
 * Connects the server of week 4 to a Raft node, through {@link kvstore.simple.raft.RaftHandler}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.raft;

import org.jspecify.annotations.NullMarked;
