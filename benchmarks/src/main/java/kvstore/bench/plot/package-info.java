/**
 * Self-contained SVG plots. Start with {@link kvstore.bench.plot.LogLogPlot}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.plot;

import org.jspecify.annotations.NullMarked;
