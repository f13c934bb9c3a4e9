package kvstore.simple.launch;

import java.io.IOException;
import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.RemoteGroups;
import kvstore.simple.server.Invocation;

/** The store at the end of week 9: a router, and Raft groups whose state machine is the project's shard. */
public final class ClusterMain {
    private ClusterMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        processes(Invocation.of(args, "PROCESS")).run();
    }

    /** Returns the processes, and creates their files in a new directory. */
    public static LocalProcesses processes(Invocation invocation) throws IOException {
        LocalProcesses processes = new LocalProcesses(ClusterMain.class, invocation);
        processes.addRouter(() -> {
            RemoteGroups.startRouter(invocation.port());
            System.out.println(LocalProcesses.ROUTER + " listens on port " + invocation.port());
        });
        for (int group = 1; group <= Groups.COUNT; group++) {
            int firstPort = RemoteGroups.port(invocation.port(), group, 1);
            processes.addGroup("g" + group, firstPort, node -> GroupMain.runNode(node, RemoteGroups::stateMachine));
        }
        return processes;
    }
}
