/**
 * Interfaces for consensus on a replicated log, independent of the implementing library. {@link
 * kvstore.consensus.Consensus} provides a member's operations, and {@link kvstore.consensus.StateMachine} applies the
 * committed entries.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.consensus;

import org.jspecify.annotations.NullMarked;
