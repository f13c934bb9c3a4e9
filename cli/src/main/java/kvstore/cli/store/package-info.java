/**
 * Store access for commands. {@link kvstore.cli.store.StoreLocation} detects whether a directory contains a store,
 * and {@link kvstore.cli.store.StoppableStore} lets Ctrl-C cancel a shell command.
 *
 * <p><b>Threads.</b> The stores are thread-safe, as {@link kvstore.KeyValueStore} requires.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.store;

import org.jspecify.annotations.NullMarked;
