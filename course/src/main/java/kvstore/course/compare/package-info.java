/**
 * The {@code kv compare} command, which benchmarks engines and servers side by side.
 *
 * <p><b>Threads.</b> One per command.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.compare;

import org.jspecify.annotations.NullMarked;
