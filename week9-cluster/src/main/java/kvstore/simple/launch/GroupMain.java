package kvstore.simple.launch;

import java.io.IOException;
import java.util.function.Function;
import kvstore.KeyValueStore;
import kvstore.simple.launch.LocalProcesses.Node;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Invocation;
import kvstore.simple.server.Server;
import kvstore.simple.server.ServerEngine;

/** One Raft group without a router: the store at the end of week 8. */
public final class GroupMain {
    private GroupMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        processes(Invocation.of(args, "PROCESS")).run();
    }

    /** Returns the processes, and creates their files in a new directory. */
    public static LocalProcesses processes(Invocation invocation) throws IOException {
        LocalProcesses processes = new LocalProcesses(GroupMain.class, invocation);
        processes.addGroup("", invocation.port(), node -> runNode(node, Commands::new));
        return processes;
    }

    /** Runs week 8's server on week 3's engine, until the process is killed. */
    static void runNode(Node node, Function<KeyValueStore, Handler> stateMachine)
            throws IOException, InterruptedException {
        try (RaftServer server = new RaftServer(node.directory(), node.name(), new ServerEngine(), stateMachine)) {
            Server.start(node.port(), NodeStatus.addedTo(server));
            server.run(line -> System.out.println(node.label() + " " + line), _ -> {});
        }
    }
}
