/**
 * The {@code kv raft} commands.
 *
 * <p><b>Threads.</b> One per command.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.raft.command;

import org.jspecify.annotations.NullMarked;
