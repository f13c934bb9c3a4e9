/**
 * Imports the keys and leases of a running etcd, or of a snapshot file, into the first node of a new cluster, and
 * restores missing keys from a backup into a running one.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.etcd.migration;

import org.jspecify.annotations.NullMarked;
