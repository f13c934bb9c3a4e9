/**
 * The interactive shell. {@link kvstore.cli.shell.Shell} reads lines from a {@link kvstore.cli.shell.LineSource}, which
 * is a terminal or a pipe, and runs each line's {@link kvstore.cli.shell.Verb} in a {@link kvstore.cli.shell.Session}.
 *
 * <p>Lines are handled as bytes and decoded only where a verb needs text, so a value, which is the rest of its line,
 * round-trips byte for byte.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.shell;

import org.jspecify.annotations.NullMarked;
