/**
 * Parsers for the Redis protocol (RESP), independent of networking and libraries. The server parses commands with
 * {@link kvstore.net.resp.CommandReader}. {@link kvstore.net.resp.CommandFields} and {@link
 * kvstore.net.resp.ReplyFields} dissect captured traffic for display.
 *
 * <p><b>Threads.</b> One at a time.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.net.resp;

import org.jspecify.annotations.NullMarked;
