/**
 * The commands of {@code kv bench} and {@code benchmarks/run}, with their options and report directory. The entry point
 * is {@link kvstore.bench.BenchCommand}. The benchmarks are in {@code sidebyside} and {@code growth}.
 * They share the packages {@code workload}, {@code process}, {@code report} and {@code plot} with {@code kv compare},
 * which is in the module {@code course}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench;

import org.jspecify.annotations.NullMarked;
