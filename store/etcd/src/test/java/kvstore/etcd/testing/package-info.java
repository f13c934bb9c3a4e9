/**
 * Fixtures for the tests of the etcd API.
 */
@NullMarked
package kvstore.etcd.testing;

import org.jspecify.annotations.NullMarked;
