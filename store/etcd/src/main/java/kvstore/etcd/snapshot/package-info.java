/**
 * Writes and reads etcd's snapshot files: a bbolt database, followed by its SHA-256.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
