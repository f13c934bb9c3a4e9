/**
 * The main path of week 10: a password, metrics, backups and a clean shutdown. Each is a handler that wraps the next,
 * and {@link kvstore.simple.operations.Service} assembles them. All handlers are thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.operations;

import org.jspecify.annotations.NullMarked;
