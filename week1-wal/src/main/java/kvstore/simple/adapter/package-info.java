/**
 * Connects the simple engines to the shell, the benchmarks and the crash laboratory. It has no exercises.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.adapter;

import org.jspecify.annotations.NullMarked;
