/**
 * Benchmarks this project's cluster against etcd. Each runs as three local processes and fsyncs
 * writes before acknowledging them. The entry point is {@link kvstore.bench.clusters.ClustersMain}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.clusters;

import org.jspecify.annotations.NullMarked;
