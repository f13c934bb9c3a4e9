/**
 * {@code kv bench}, which runs all workloads on all stores. {@link kvstore.bench.sidebyside.Runner} runs the rounds,
 * {@link kvstore.bench.sidebyside.Worker} is the measured process, and the pages are rendered from {@link
 * kvstore.bench.sidebyside.Results}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.sidebyside;

import org.jspecify.annotations.NullMarked;
