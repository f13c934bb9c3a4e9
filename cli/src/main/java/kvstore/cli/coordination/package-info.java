/**
 * {@code kv lock} and {@code kv elect}: distributed locks and leader election for scripts.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.coordination;

import org.jspecify.annotations.NullMarked;
