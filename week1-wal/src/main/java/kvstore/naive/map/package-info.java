/**
 * The deliberately unsafe log and map store of chapter 1.0. It is not an engine, and has no public types.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.naive.map;

import org.jspecify.annotations.NullMarked;
