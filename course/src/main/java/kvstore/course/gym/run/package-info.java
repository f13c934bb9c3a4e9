/**
 * Runs a program as the nodes of a cluster. {@link kvstore.course.gym.run.Gym} executes one run, configured by a {@link
 * kvstore.course.gym.run.Setup}, and writes its files to a {@link kvstore.course.gym.run.RunDirectory}.
 *
 * <p><b>Threads.</b> Messages, clients, services and checks are confined to the
 * {@link kvstore.course.gym.run.EventLoop} thread. Each node has a reader and a writer thread for its streams. The
 * calling thread starts and stops nodes and faults.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.gym.run;

import org.jspecify.annotations.NullMarked;
