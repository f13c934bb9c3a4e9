/**
 * One store on several of week 4's servers, by consistent hashing. Start with {@code Ring}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.sharding;

import org.jspecify.annotations.NullMarked;
