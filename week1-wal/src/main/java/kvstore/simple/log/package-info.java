/**
 * The write-ahead log of the simple engines, in log format 1. Start with {@code WriteAheadLog}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.log;

import org.jspecify.annotations.NullMarked;
