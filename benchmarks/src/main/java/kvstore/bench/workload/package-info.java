/**
 * The {@link kvstore.bench.workload.Workload} definitions and their key and value generators. {@link
 * kvstore.bench.workload.WorkloadLoops} contains the timed loops of {@code kv bench}, in which each thread has its own
 * clock.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.workload;

import org.jspecify.annotations.NullMarked;
