/**
 * {@code kv bench memory}: {@link kvstore.bench.memory.LongFill} is the measured process, and {@link
 * kvstore.bench.memory.MemoryReport} holds its results.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.memory;

import org.jspecify.annotations.NullMarked;
