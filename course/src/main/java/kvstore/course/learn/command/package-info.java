/**
 * The {@code kv learn} commands.
 *
 * <p><b>Threads.</b> One per command.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.learn.command;

import org.jspecify.annotations.NullMarked;
