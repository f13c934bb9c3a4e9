/**
 * A store without files, for a dry run.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.memory;

import org.jspecify.annotations.NullMarked;
