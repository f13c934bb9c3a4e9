/**
 * I/O fault injection that fails each file operation of a short run in turn. {@link kvstore.lab.faults.FaultLaboratory}
 * injects one fault, and checks the store's reaction and its contents afterwards. Each laboratory is confined to one
 * thread.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lab.faults;

import org.jspecify.annotations.NullMarked;
