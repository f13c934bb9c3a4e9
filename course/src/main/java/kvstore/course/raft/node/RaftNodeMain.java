package kvstore.course.raft.node;

import java.io.IOException;
import java.nio.file.Path;

/** The process of a cluster's node. It does not use the command line parser, so that its exceptions stay uncaught. */
public final class RaftNodeMain {
    private RaftNodeMain() {}

    /** Takes the cluster's directory and the node's name. */
    public static void main(String[] args) throws IOException, InterruptedException {
        RaftCluster.in(Path.of(args[0])).orElseThrow().run(args[1]);
    }
}
