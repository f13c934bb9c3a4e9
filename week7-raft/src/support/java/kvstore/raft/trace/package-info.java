/**
 * The simulator's API and its results, as plain data for reports and visualization. The entry point is {@link
 * kvstore.raft.trace.Simulator}. Nothing here depends on the node implementation, so a program can load a second copy
 * of the simulator with a modified node and still read its results.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.raft.trace;

import org.jspecify.annotations.NullMarked;
