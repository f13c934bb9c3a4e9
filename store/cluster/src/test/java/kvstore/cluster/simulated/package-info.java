/**
 * Deterministic simulation of a group in one thread, without a network or Ratis: a seed determines message timing and
 * failures. {@link kvstore.cluster.simulated.SimulatedMember} honors the contract of {@link
 * kvstore.consensus.Consensus}, and exercises every behavior that it permits. {@code ShardedCluster} runs three such
 * groups as shards, for two-phase commit and snapshots across shards.
 */
@NullMarked
package kvstore.cluster.simulated;

import org.jspecify.annotations.NullMarked;
