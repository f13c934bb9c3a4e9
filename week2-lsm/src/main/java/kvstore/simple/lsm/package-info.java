/**
 * The engine {@code week2}: a log, a skip list and sorted tables. Start with {@code SimpleLsm}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.lsm;

import org.jspecify.annotations.NullMarked;
