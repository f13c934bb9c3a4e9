/**
 * Comparative benchmark of engines, with every result checked. {@code LoadSettings} defines the work for all of them.
 * {@code MeasuredProcess} runs it on one engine in a separate JVM. {@code Comparison} starts those processes and collects
 * a {@code ComparisonResult}. {@code Metric} reads each quantity from that, {@code TradeOff} derives the findings, and
 * {@code ComparisonText} and {@code ComparisonPage} render them.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.compare.engines;

import org.jspecify.annotations.NullMarked;
