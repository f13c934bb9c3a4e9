/**
 * Deterministic simulation testing for Raft. Runs a cluster in one thread and checks invariants after every step. A
 * seed identifies a run: it produces the same steps in any process.
 *
 * <p>{@link kvstore.raft.sim.SimulatedCluster} holds the nodes, disks, network and clients, and executes one {@link
 * kvstore.raft.sim.Step} at a time. {@link kvstore.raft.sim.Scheduler} and {@link kvstore.raft.sim.TurnScheduler}
 * generate steps from a seed, and {@link kvstore.raft.sim.RunText} parses them from text.
 * {@link kvstore.raft.sim.SafetyChecker} detects violations, and {@link kvstore.raft.sim.Shrinker} minimizes a failing
 * run.
 *
 * <p><b>Threads.</b> No class in this package is thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.raft.sim;

import org.jspecify.annotations.NullMarked;
