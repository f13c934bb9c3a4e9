/**
 * {@code kv etcd}: enables the etcd API, and imports a running etcd.
 */
@NullMarked
package kvstore.cli.etcd;

import org.jspecify.annotations.NullMarked;
