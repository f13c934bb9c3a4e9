/**
 * A random search for faults in the consensus code that nodes run: Ratis, its adapter, the store, snapshot transfer and
 * probes. {@link kvstore.cluster.search.Schedule} injects the faults, and {@link kvstore.cluster.search.Invariants}
 * checks each event.
 */
@NullMarked
package kvstore.cluster.search;

import org.jspecify.annotations.NullMarked;
