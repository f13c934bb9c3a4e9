/**
 * The deliberately unsafe LSM tree of chapter 2.0. It is not an engine, and has no public types.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.naive.lsm;

import org.jspecify.annotations.NullMarked;
