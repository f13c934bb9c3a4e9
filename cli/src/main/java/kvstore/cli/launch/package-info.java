/**
 * Launcher support: how the program was started, and the work that {@code kv.cmd} cannot do in Windows batch syntax.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.launch;

import org.jspecify.annotations.NullMarked;
