/**
 * Compares the weeks from 4 to 10: starts their processes, measures them, and injects faults. Start with {@link
 * kvstore.course.distributed.DistributedComparison}, and then read {@code Experiment}.
 *
 * <p><b>Threads.</b> One thread runs a comparison. It starts a thread for each client.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.distributed;

import org.jspecify.annotations.NullMarked;
