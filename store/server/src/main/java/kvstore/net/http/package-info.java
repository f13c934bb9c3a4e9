/**
 * HTTP for servers: a port that serves both gRPC and HTTP/1, a server of pages, and clients of other services.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.net.http;

import org.jspecify.annotations.NullMarked;
