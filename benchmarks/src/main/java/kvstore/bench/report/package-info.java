/**
 * Building blocks for reports: {@link kvstore.bench.report.Page} for Markdown and HTML, JSON serialization, number
 * formatting, and {@link kvstore.bench.report.Sample} for medians. Instances are not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.report;

import org.jspecify.annotations.NullMarked;
