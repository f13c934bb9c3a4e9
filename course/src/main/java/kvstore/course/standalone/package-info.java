/**
 * The shell of an export of weeks 1 to 3, which have no program of their own. Later exports start a week's main class.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.standalone;

import org.jspecify.annotations.NullMarked;
