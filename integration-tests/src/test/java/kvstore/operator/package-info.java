/**
 * Randomized testing of cluster operations and accidents. {@link kvstore.operator.Step} is one action, {@link
 * kvstore.operator.DisksModel} determines which guarantees still apply, and {@link kvstore.operator.Session} checks
 * them after each step. {@link kvstore.operator.FaultTrial} injects one {@link kvstore.operator.Combination} of a disk
 * fault and an activity into a session. All of this runs in the test thread, with clients running concurrently.
 */
@NullMarked
package kvstore.operator;

import org.jspecify.annotations.NullMarked;
