/**
 * Runs the programs of weeks 4 to 10 and 12 as local processes, with the reference code or the student's. Start with {@link
 * kvstore.course.launch.Deployment}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.launch;

import org.jspecify.annotations.NullMarked;
