/**
 * Failover simulation. Five replicas run the real {@code kvstore.replication} classes on simulated disks and exchange
 * messages that may be lost. {@link kvstore.linearizable.Linearizability} checks the client history.
 *
 * <p>The simulation is single-threaded and seeded, so every run is reproducible.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lab.replication;

import org.jspecify.annotations.NullMarked;
