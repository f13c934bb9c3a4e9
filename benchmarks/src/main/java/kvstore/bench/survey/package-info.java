/**
 * The timing and the table of {@code benchmarks/run survey}. Its rows are in the modules that have the peers.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.survey;

import org.jspecify.annotations.NullMarked;
