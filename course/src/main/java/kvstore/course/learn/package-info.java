/**
 * Coding exercises: the student reimplements the key methods of a week, and tests measure the progress.
 *
 * <p>Exercises are marked in the sources ({@link kvstore.course.learn.Markers}), and one file per week describes them
 * and lists their tests ({@link kvstore.course.learn.Task}). {@link kvstore.course.learn.Starter} copies a week's
 * module with the exercises stubbed out, {@link kvstore.course.learn.WorkingCopy} represents that copy, and {@link
 * kvstore.course.learn.TestRun} runs tests in a forked JVM.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.learn;

import org.jspecify.annotations.NullMarked;
