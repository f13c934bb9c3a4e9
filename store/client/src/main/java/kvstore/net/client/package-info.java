/**
 * The internals of {@link kvstore.net.KvClient}. {@link kvstore.net.client.Route} chooses a server, {@link
 * kvstore.net.client.RetryLoop} retries a request, and {@link kvstore.net.client.RequestStream} multiplexes all
 * requests over one stream.
 *
 * <p><b>Threads.</b> Any thread may make calls; a network thread completes the futures.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.net.client;

import org.jspecify.annotations.NullMarked;
