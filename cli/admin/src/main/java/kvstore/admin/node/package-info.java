/**
 * {@code kv node}: runs one cluster node in the foreground.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.node;

import org.jspecify.annotations.NullMarked;
