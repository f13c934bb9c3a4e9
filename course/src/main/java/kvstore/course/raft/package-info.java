/**
 * Visualizations of Raft simulator runs, for the terminal and as HTML.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.raft;

import org.jspecify.annotations.NullMarked;
