/**
 * Admission control for a server's memory. Requests hold {@link kvstore.net.memory.Lease}s in the {@link
 * kvstore.net.memory.MemoryBudget}, whose sizes come from {@link kvstore.base.MemoryPlan}.
 *
 * <p><b>Threads.</b> Any.
 *
 * <p><b>Internal.</b>
 */
@NullMarked
package kvstore.net.memory;

import org.jspecify.annotations.NullMarked;
