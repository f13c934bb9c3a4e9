/**
 * {@code kv etcd}: enables the etcd API, and imports a running etcd or its snapshot.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.etcd;

import org.jspecify.annotations.NullMarked;
