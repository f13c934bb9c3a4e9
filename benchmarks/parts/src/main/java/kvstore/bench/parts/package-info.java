/**
 * JMH microbenchmarks of the store's components, run by {@link kvstore.bench.parts.PartsMain}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.parts;

import org.jspecify.annotations.NullMarked;
