/**
 * The types shared by the simple engines of weeks 1 to 3, which learners write themselves.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple;

import org.jspecify.annotations.NullMarked;
