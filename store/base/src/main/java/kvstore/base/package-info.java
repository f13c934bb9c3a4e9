/**
 * Small tools that several modules of the store use: background work, per-thread state, and gauges.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.base;

import org.jspecify.annotations.NullMarked;
