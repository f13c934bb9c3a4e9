/**
 * The {@code kv gym} command.
 *
 * <p><b>Threads.</b> One per command.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.gym.command;

import org.jspecify.annotations.NullMarked;
