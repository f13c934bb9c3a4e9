/**
 * {@code kv bench growth} and {@code kv bench sizes}, which increase one parameter (a {@link
 * kvstore.bench.growth.Sweep}) step by step. {@link kvstore.bench.growth.GrowthRunner} runs the steps, and {@link
 * kvstore.bench.growth.GrowthWorker} is the measured process.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.growth;

import org.jspecify.annotations.NullMarked;
