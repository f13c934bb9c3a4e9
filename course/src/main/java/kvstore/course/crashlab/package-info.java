/**
 * Renders the crash laboratory's results: {@link kvstore.course.crashlab.HeatMapText} for a terminal, {@link
 * kvstore.course.crashlab.HeatMapPage} as a standalone page. Single-threaded.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.crashlab;

import org.jspecify.annotations.NullMarked;
