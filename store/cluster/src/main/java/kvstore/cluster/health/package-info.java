/**
 * The health of a replica, and the rules that read it. {@link kvstore.cluster.health.Health} is the record that probes,
 * statuses, leaders and the balancer share. {@link kvstore.cluster.health.Stalls} defines a stalled disk, and {@link
 * kvstore.cluster.health.LeaderRule} decides whether a leader stays.
 *
 * <p>Health affects availability only. It never decides that an entry is committed, and never permits a deletion.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.health;

import org.jspecify.annotations.NullMarked;
