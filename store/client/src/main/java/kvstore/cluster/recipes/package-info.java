/**
 * Coordination recipes built only on {@link kvstore.net.ClusterStore}. Each class can be used as it is or copied as an
 * example.
 */
@NullMarked
package kvstore.cluster.recipes;

import org.jspecify.annotations.NullMarked;
