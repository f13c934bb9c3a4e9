/**
 * The server's side of the transport layer. {@link kvstore.net.listen.Listeners} accepts connections for gRPC and the
 * Redis protocol. The other classes limit those connections and their calls, and steer HTTP/2's flow control.
 *
 * <p><b>Threads.</b> Mostly a connection's network thread, which must never block.
 *
 * <p><b>Internal.</b>
 */
@NullMarked
package kvstore.net.listen;

import org.jspecify.annotations.NullMarked;
