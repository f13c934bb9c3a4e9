/**
 * An in-memory disk that tracks fsyncs and generates the states that a power failure could leave.
 *
 * <p>{@link kvstore.io.sim.SimulatedDisk} implements {@link kvstore.io.Disk}, so the real engines run on it unchanged.
 * It records its operations in a {@link kvstore.io.sim.DiskHistory}, which documents the crash model and generates
 * {@link kvstore.io.sim.CrashState}s. Each state provides a new simulated disk on which to open the engine. {@link
 * kvstore.io.sim.Fault}s make operations fail.
 *
 * <p><b>Threads.</b> Disks are thread-safe; histories and states are immutable.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.io.sim;

import org.jspecify.annotations.NullMarked;
