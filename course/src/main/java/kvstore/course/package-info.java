/**
 * The {@code kv} commands for the course and for measurement: quiz, exercises, simulators, live visualizations,
 * laboratories and benchmarks. {@link kvstore.course.CourseCommands} registers them.
 *
 * <p><b>Threads.</b> One per command.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course;

import org.jspecify.annotations.NullMarked;
