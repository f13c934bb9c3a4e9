/**
 * Primary-standby replication by log shipping. {@link kvstore.replication.LeadingStore} retains changes and serves
 * them, {@link kvstore.replication.Standby} applies them, and {@link kvstore.replication.Following} runs a standby's
 * replication loop. The two sides exchange the messages of {@code kvstore.replication.v1} over any {@link
 * kvstore.replication.LeaderLink}.
 *
 * <p><b>Numbers.</b> Puts and deletes have consecutive operation numbers, which are the same on the leader and all
 * replicas. A replica's <em>position</em> is the number of the last operation that it has applied.
 */
@NullMarked
package kvstore.replication;

import org.jspecify.annotations.NullMarked;
