/**
 * Process management: inspecting the state of processes, and terminating process trees.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.process;

import org.jspecify.annotations.NullMarked;
