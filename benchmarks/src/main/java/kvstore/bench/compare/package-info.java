/**
 * Comparative benchmark of this project's engines, with every result checked.
 * {@link kvstore.bench.compare.LoadSettings} defines the work for all engines.
 * {@link kvstore.bench.compare.MeasuredProcess} runs it on one engine in a separate JVM and checks the results against
 * a {@link kvstore.bench.workload.ReferenceModel}. {@link kvstore.bench.compare.Comparison} starts those processes and
 * collects a {@link kvstore.bench.compare.ComparisonResult}, from which the tables, verdicts and pages are rendered.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.compare;

import org.jspecify.annotations.NullMarked;
