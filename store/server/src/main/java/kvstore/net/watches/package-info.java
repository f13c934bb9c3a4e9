/**
 * The server side of watches, for both a single store and a cluster. {@link kvstore.net.watches.Watches} delivers
 * events from the {@link kvstore.net.watches.RecentChanges} to clients.
 *
 * <p><b>Threads.</b> Writers never wait for a watcher.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.net.watches;

import org.jspecify.annotations.NullMarked;
