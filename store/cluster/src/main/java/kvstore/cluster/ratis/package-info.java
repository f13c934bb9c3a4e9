/**
 * Implements {@link kvstore.consensus.Consensus} with Apache Ratis, on which no other package depends. {@link
 * kvstore.cluster.ratis.RatisMember} is one member of a Raft group.
 *
 * <p>Members exchange Ratis' own messages over plain TCP, through {@link kvstore.cluster.ratis.Transport}. A write
 * waits for replication, so every thread hand-off adds latency. Here the thread that sends an entry also reads the
 * response, which makes a single write about twice as fast as over gRPC.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.ratis;

import org.jspecify.annotations.NullMarked;
