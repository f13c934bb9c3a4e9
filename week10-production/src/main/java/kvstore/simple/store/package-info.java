/**
 * The finished program. {@code StoreMain} assembles the parts of all weeks; the other main classes start smaller
 * stores, for a student who has skipped the final project or Raft.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.store;

import org.jspecify.annotations.NullMarked;
