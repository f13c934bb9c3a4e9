/**
 * The Raft node of weeks 7 and 8 as a program for the {@code lin-kv} workload. {@link
 * kvstore.course.gym.raft.RaftProgram} reads the messages, and {@code ClientRequests} translates client requests into
 * node events. The node itself is in {@link kvstore.course.raft.node}.
 *
 * <p><b>Threads.</b> All work runs on the calling thread. A second thread only reads the input.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.gym.raft;

import org.jspecify.annotations.NullMarked;
