/**
 * Adapters for the benchmarked stores. {@link kvstore.bench.store.Subject} is the thread-safe interface that a store
 * implements, and {@link kvstore.bench.store.Subjects} finds this project's engines and the other stores on the class
 * path.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.store;

import org.jspecify.annotations.NullMarked;
