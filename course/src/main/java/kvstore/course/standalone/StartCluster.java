package kvstore.course.standalone;

import kvstore.simple.server.Commands;

/** Three Raft nodes. */
public final class StartCluster {
    private StartCluster() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 3, invocation -> {
            LocalNodes nodes = new LocalNodes(invocation);
            nodes.addGroup("", invocation.port(), Commands::new);
            nodes.run(StartCluster.class);
        });
    }
}
