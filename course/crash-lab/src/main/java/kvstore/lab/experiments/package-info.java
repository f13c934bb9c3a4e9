/**
 * Fail-fast versions of the laboratory's experiments. Each takes an engine and either passes or describes the first
 * violation. They are small enough that a hundred run in a minute. {@link kvstore.lab.experiments.SmallExperiment}
 * lists them.
 *
 * <p><b>Threads.</b> Not thread-safe. Experiments that test concurrency start their own threads.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lab.experiments;

import org.jspecify.annotations.NullMarked;
