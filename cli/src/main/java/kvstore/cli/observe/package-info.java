/**
 * Observes the engines of the weeks and a student's own design from outside, because they contain no instrumentation.
 * {@link kvstore.cli.observe.ObservedEngine} opens a store on a {@link kvstore.files.ObservedDisk}, and derives its
 * statistics, traces and events from the I/O of each operation. The production engines report these themselves.
 *
 * <p><b>Threads.</b> An observed store is as thread-safe as the store itself.
 */
@NullMarked
package kvstore.cli.observe;

import org.jspecify.annotations.NullMarked;
