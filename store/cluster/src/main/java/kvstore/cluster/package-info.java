/**
 * A cluster of nodes that replicate a key-value store with Raft.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster;

import org.jspecify.annotations.NullMarked;
