/**
 * Imports the keys and leases of a running etcd into the first node of a new cluster.
 */
@NullMarked
package kvstore.etcd.migration;

import org.jspecify.annotations.NullMarked;
