/**
 * The {@link kvstore.bench.workload.Workload} definitions and their key and value generators. {@link
 * kvstore.bench.workload.WorkloadRunner} runs and times them, for {@code kv compare} and {@code kv bench}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.workload;

import org.jspecify.annotations.NullMarked;
