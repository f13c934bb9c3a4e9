/**
 * The entry points of an exported store. They use only the code of the main path.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.standalone;

import org.jspecify.annotations.NullMarked;
