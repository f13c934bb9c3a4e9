/**
 * {@link kvstore.bench.store.Subject} adapters for third-party stores that are commonly used from Java.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.bench.peers;

import org.jspecify.annotations.NullMarked;
