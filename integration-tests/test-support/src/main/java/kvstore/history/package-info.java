/**
 * Consistency checker for histories recorded by a cluster's clients. The rules are in {@code docs/contracts/cluster.md}.
 *
 * <p>All keys of a {@link kvstore.history.History} are in one slot, so versions totally order its changes. {@link
 * kvstore.history.Rules} checks that every client observed that order and that it agrees with real time.
 */
@NullMarked
package kvstore.history;

import org.jspecify.annotations.NullMarked;
