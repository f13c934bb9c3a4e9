/**
 * Infrastructure shared by all commands, including those of other modules. {@link kvstore.cli.command.CommandContext}
 * opens the store and provides the output streams, and {@link kvstore.cli.command.StoreFlags} holds the global options.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.command;

import org.jspecify.annotations.NullMarked;
