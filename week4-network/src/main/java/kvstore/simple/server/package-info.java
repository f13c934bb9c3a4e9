/**
 * A Redis server and client on blocking sockets, with a virtual thread per connection. Start with {@code Handler}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.server;

import org.jspecify.annotations.NullMarked;
