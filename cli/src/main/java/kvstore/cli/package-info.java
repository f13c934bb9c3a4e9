/**
 * The entry point of the {@code kv} command-line program. {@link kvstore.cli.Commands} registers the commands, which
 * have one class each and one subpackage per family. {@link kvstore.cli.Kv} builds the command tree,
 * {@link kvstore.cli.command} holds what all commands share, and {@link kvstore.cli.terminal.Failures} maps each
 * failure to a one-line message and an exit status.
 *
 * <p><b>Threads.</b> A command runs on the calling thread.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli;

import org.jspecify.annotations.NullMarked;
