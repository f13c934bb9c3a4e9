package kvstore.simple.cluster;

import java.io.IOException;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;

/** The router's access to the Raft groups. Groups and nodes are numbered from 1. Implementations are thread-safe. */
@FunctionalInterface
public interface Groups {
    /** The number of groups that can be in the ring. */
    int COUNT = 3;

    /** The number of nodes in each group. */
    int NODES = 3;

    /**
     * Sends a command to a node, and returns the reply of the group's {@link Shard}. A follower forwards the command to
     * its leader, and waits during an election. If the shard throws an {@link IllegalArgumentException}, the reply is a
     * {@link Reply.Failure}.
     *
     * @throws IOException if no reply arrived. The command may have been executed, may be executed at any later time,
     *     or may be lost
     */
    Reply send(int group, int node, Command command) throws IOException;
}
