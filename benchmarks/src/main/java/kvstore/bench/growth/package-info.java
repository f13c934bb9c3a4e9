/**
 * {@code kv bench sizes}, which grows a store step by step.
 * {@link kvstore.bench.growth.GrowthRunner} runs the steps, and {@link
 * kvstore.bench.growth.GrowthWorker} is the measured process.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.growth;

import org.jspecify.annotations.NullMarked;
