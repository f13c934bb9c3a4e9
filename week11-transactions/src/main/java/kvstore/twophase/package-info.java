/**
 * A small implementation of two-phase commit with presumed abort, for study. A {@link kvstore.twophase.Coordinator}
 * commits {@link kvstore.twophase.Change}s on several {@link kvstore.twophase.Participant}s, each with its own store.
 *
 * <p>A method call stands for a message, and an {@code IOException} for a lost request or a lost response.
 *
 * <p><b>Threads.</b> All classes are thread-safe. A coordinator runs one transaction at a time.
 */
@NullMarked
package kvstore.twophase;

import org.jspecify.annotations.NullMarked;
