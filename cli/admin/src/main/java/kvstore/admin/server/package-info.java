/**
 * {@code kv serve}, and the options, logging and signal handling that it shares with standbys and cluster nodes.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.server;

import org.jspecify.annotations.NullMarked;
