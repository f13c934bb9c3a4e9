/**
 * The internals of {@link kvstore.net.KvServer}. {@link kvstore.net.server.StoreEndpoint} accepts gRPC calls, and one
 * class handles each kind of call. These classes bound the server memory that a client can consume.
 *
 * <p><b>Threads.</b> A call is confined to the network thread of its connection.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.net.server;

import org.jspecify.annotations.NullMarked;
