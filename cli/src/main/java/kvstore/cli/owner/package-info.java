/**
 * Root's access to another user's data directory. {@link kvstore.cli.owner.OwnerProcess} runs a command as the owner.
 * A command that must remain root writes through {@link kvstore.cli.owner.OwnerDisk} instead.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.owner;

import org.jspecify.annotations.NullMarked;
