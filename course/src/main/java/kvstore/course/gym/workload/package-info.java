/**
 * The exercise workloads and their checkers. {@link kvstore.course.gym.workload.Workloads} looks them up by name.
 *
 * <p><b>Threads.</b> Workloads are not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.gym.workload;

import org.jspecify.annotations.NullMarked;
