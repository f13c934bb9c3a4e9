/**
 * Renders simulation results. A compaction simulation is shown by {@link kvstore.course.simulate.LevelsText} in a
 * terminal and by {@link kvstore.course.simulate.LevelsPage} as a standalone page. Single-threaded.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.simulate;

import org.jspecify.annotations.NullMarked;
