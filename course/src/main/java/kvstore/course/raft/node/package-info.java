/**
 * Connects the Raft server of weeks 7 and 8 to the command line. {@code RaftService} serves {@code kv --connect}, and
 * {@link kvstore.course.raft.node.RaftCluster} has the files of the nodes.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.raft.node;

import org.jspecify.annotations.NullMarked;
