/**
 * The benchmark for data that do not fit in memory: {@code benchmarks/run disk}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.disk;

import org.jspecify.annotations.NullMarked;
