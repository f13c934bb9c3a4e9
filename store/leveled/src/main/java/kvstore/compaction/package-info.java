/**
 * The level structure and the compaction strategies. This package performs no I/O, so the simulator and the engine
 * share it and make the same decisions.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.compaction;

import org.jspecify.annotations.NullMarked;
