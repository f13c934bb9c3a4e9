/**
 * Comparative benchmark of this project's engines, with every result checked.
 * {@link kvstore.course.compare.engines.LoadSettings} defines the work for all engines.
 * {@link kvstore.course.compare.engines.MeasuredProcess} runs it on one engine in a separate JVM and checks the results against
 * a {@link kvstore.bench.workload.ReferenceModel}. {@link kvstore.course.compare.engines.Comparison} starts those processes and
 * collects a {@link kvstore.course.compare.engines.ComparisonResult}, from which the tables, verdicts and pages are rendered.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.compare.engines;

import org.jspecify.annotations.NullMarked;
