/**
 * The implementation that all stores share behind the API: transactions, range deletion by point deletes, and shared
 * memory and threads. Not for applications: it may change in any release.
 *
 * <p><b>Threads.</b> As each class states.
 */
@NullMarked
package kvstore.internal;

import org.jspecify.annotations.NullMarked;
