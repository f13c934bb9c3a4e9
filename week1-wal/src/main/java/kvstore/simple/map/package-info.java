/**
 * The engine {@code week1}: a sorted map in memory, and a log.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.map;

import org.jspecify.annotations.NullMarked;
