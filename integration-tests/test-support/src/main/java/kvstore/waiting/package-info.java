/** Helpers that let tests wait for a condition instead of a fixed time. */
@NullMarked
package kvstore.waiting;

import org.jspecify.annotations.NullMarked;
