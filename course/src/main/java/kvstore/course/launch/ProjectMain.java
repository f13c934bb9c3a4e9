package kvstore.course.launch;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.course.raft.node.RaftCluster;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.simple.cluster.RemoteGroups;

/** The processes of week 9's final project. */
public final class ProjectMain {
    private ProjectMain() {}

    /** A Raft node whose state machine is the project's shard. */
    public static final class Node {
        private Node() {}

        /** Takes the group's directory and the node's name. */
        public static void main(String[] args) throws IOException, InterruptedException {
            RaftCluster.in(Path.of(args[0])).orElseThrow().run(args[1], RemoteGroups::stateMachine);
        }
    }

    /** The router. It stores nothing, and locks a directory only so that {@link LocalProcess} finds it. */
    public static final class Router {
        private Router() {}

        /** Takes the directory and the router's port. */
        @SuppressWarnings("try") // the directory only needs to stay locked
        public static void main(String[] args) throws IOException, InterruptedException {
            try (DataDirectory lock =
                    DataDirectory.open(Path.of(args[0]), "router", RealDisk.instance(), created -> {})) {
                RemoteGroups.startRouter(Integer.parseInt(args[1]));
                Thread.currentThread().join();
            }
        }
    }
}
