/**
 * The small leader election of chapter 7.0. It has no log, is not used by the Raft node, and has no public types.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.naive.election;

import org.jspecify.annotations.NullMarked;
