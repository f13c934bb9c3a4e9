package kvstore.simple.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.simple.cluster.GroupRouter;
import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.RemoteGroups;
import kvstore.simple.launch.LocalProcesses;
import kvstore.simple.launch.LocalProcesses.Node;
import kvstore.simple.launch.NodeStatus;
import kvstore.simple.operations.Backend;
import kvstore.simple.operations.Backups.Restoring;
import kvstore.simple.operations.GroupService;
import kvstore.simple.operations.Peers;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Invocation;

/**
 * The whole store: week 9's cluster with a password, metrics, backups and a clean shutdown.
 *
 * <pre>
 * router   Server (week 4) -> Service (10) -> GroupRouter (9) with its Ring (5) -> a node of the key's group
 * node     Server (4) -> GroupService (10) -> RaftServer (7, 8) -> Shard (9) -> Commands (4) -> the engine (1 to 3)
 * </pre>
 *
 * <p>The router is the only client of the groups, so it alone checks the password, counts commands and copies the store.
 */
public final class StoreMain {
    private StoreMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Invocation invocation = Invocation.of(args, "PROCESS");
        if (invocation.extra().isEmpty()) {
            ServiceProcess.checkPassword(invocation.directory().resolve(LocalProcesses.ROUTER));
        }
        processes(invocation).run();
    }

    /** Returns the processes, and creates their files in a new directory. */
    public static LocalProcesses processes(Invocation invocation) throws IOException {
        LocalProcesses processes = new LocalProcesses(StoreMain.class, invocation);
        processes.addRouter(() -> startRouter(invocation.directory(), invocation.port()));
        for (int group = 1; group <= Groups.COUNT; group++) {
            processes.addGroup("g" + group, RemoteGroups.port(invocation.port(), group, 1), StoreMain::runNode);
        }
        return processes;
    }

    private static void startRouter(Path data, int port) throws IOException {
        Handler router = GroupRouter.create(authenticatedGroups(data, port));
        Path directory = data.resolve(LocalProcesses.ROUTER);
        // A new ring has only group 1, but a backup may need the space of all groups.
        List<Command> joins = IntStream.rangeClosed(2, Groups.COUNT)
                .mapToObj(group -> Command.of("JOIN", group))
                .toList();
        new ServiceProcess(LocalProcesses.ROUTER, directory, port, ServiceProcess.backupsOf(data))
                .start(Backend.of(router, () -> {}).with(new Restoring(joins, "SET")));
    }

    /** Adds its group's secret to each command, because a node serves no other client. */
    private static Groups authenticatedGroups(Path data, int routerPort) throws IOException {
        List<Peers> secrets = new ArrayList<>();
        for (int group = 1; group <= Groups.COUNT; group++) {
            secrets.add(PeerNode.peersOf(data.resolve("g" + group)));
        }
        Groups remote = new RemoteGroups(routerPort);
        return (group, node, command) ->
                remote.send(group, node, secrets.get(group - 1).wrap(command));
    }

    private static void runNode(Node node) throws IOException, InterruptedException {
        PeerNode raft = new PeerNode(node.directory(), node.name(), RemoteGroups::stateMachine);
        raft.run(node.label(), () -> {
            GroupService service = new GroupService(node.port(), NodeStatus.addedTo(raft.server()), raft.peers(), raft);
            ServiceProcess.stopOnExit(node.label(), service::stop);
        });
    }
}
