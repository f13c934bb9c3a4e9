/**
 * The final project: week 5's ring over Raft groups of week 8. Its specification is {@code docs/week9/project.md}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.cluster;

import org.jspecify.annotations.NullMarked;
