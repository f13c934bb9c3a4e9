/**
 * Runs the Raft simulator with the nodes of a student, and renders its runs as HTML.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.raft;

import org.jspecify.annotations.NullMarked;
