/**
 * {@code benchmarks/run servers}: benchmarks a single server against {@code redis-server}, and over gRPC. Each server
 * runs in its own process.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.servers;

import org.jspecify.annotations.NullMarked;
