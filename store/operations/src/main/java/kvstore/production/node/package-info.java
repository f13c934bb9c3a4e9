/**
 * Adds users, limits and metrics to the cluster node of week 9; see {@link kvstore.production.node.Supervision}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.node;

import org.jspecify.annotations.NullMarked;
