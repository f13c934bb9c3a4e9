/**
 * Linearizability checking for concurrent histories. A {@link kvstore.linearizable.Recorder} records one thread's calls
 * and results, a {@link kvstore.linearizable.History} combines those of all threads, and {@link
 * kvstore.linearizable.Linearizability} searches for a valid order.
 *
 * <p><b>Threads.</b> Each recorder is confined to one thread. Use the other classes from one thread at a time, after
 * recording has finished.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.linearizable;

import org.jspecify.annotations.NullMarked;
