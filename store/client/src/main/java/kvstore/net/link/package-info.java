/**
 * The transport layer. Every connection is opened here, with this package's {@link kvstore.net.link.Timeouts}: by {@link
 * kvstore.net.link.Channels} for gRPC, and by {@link kvstore.net.link.Sockets} for plain TCP. {@link
 * kvstore.net.link.Encryption} adds TLS to both ends, and {@link kvstore.net.link.Authentication} identifies callers.
 *
 * <p>The package also holds the helpers that clients and servers share: thread pools, callbacks, and conversions to and
 * from protocol messages.
 *
 * <p><b>Threads.</b> Any. A {@link kvstore.net.link.NetworkThread} must never block.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.net.link;

import org.jspecify.annotations.NullMarked;
