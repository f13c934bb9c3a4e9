/**
 * Input and output for commands: the standard streams and terminal detection ({@link
 * kvstore.cli.terminal.Environment}), message styles ({@link kvstore.cli.terminal.Style}), and conversion between bytes
 * and text ({@link kvstore.cli.terminal.Escaping}, {@link kvstore.cli.terminal.Utf8}).
 *
 * <p><b>Threads.</b> Not thread-safe, except for the stateless {@link kvstore.cli.terminal.Escaping}, {@link
 * kvstore.cli.terminal.ByteSize}, {@link kvstore.cli.terminal.Suggestion} and {@link kvstore.cli.terminal.Utf8}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.terminal;

import org.jspecify.annotations.NullMarked;
