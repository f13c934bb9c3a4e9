package kvstore.course.standalone;

import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.RemoteGroups;
import kvstore.simple.raft.ClusterFile;

/** A router over Raft groups. */
public final class StartShards {
    private StartShards() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 3, invocation -> {
            if (!ClusterFile.isIn(invocation.directory().resolve("g1"))) {
                ClusterFile.requireEmpty(invocation.directory());
            }
            LocalNodes nodes = new LocalNodes(invocation);
            nodes.addRouter("router", invocation.port(), _ -> RemoteGroups.startRouter(invocation.port()));
            for (int group = 1; group <= Groups.COUNT; group++) {
                nodes.addGroup("g" + group, RemoteGroups.port(invocation.port(), group, 1), RemoteGroups::stateMachine);
            }
            nodes.run(StartShards.class);
        });
    }
}
