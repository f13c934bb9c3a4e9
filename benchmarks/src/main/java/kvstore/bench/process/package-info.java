/**
 * Process isolation for benchmarks. Each {@link kvstore.bench.process.StoreRound} measures one store in {@link
 * kvstore.bench.process.ChildJvm} processes and a scratch directory, which are cleaned up even if this process is
 * terminated. The package also reads machine and process statistics from the operating system. Turns are run by a
 * single thread.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.process;

import org.jspecify.annotations.NullMarked;
