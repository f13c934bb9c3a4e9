/**
 * {@code kv follow} and {@code kv promote}: run a standby, display its progress, and promote it to primary.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.replication;

import org.jspecify.annotations.NullMarked;
