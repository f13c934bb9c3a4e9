package kvstore.simple.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.simple.cluster.GroupRouter;
import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.RemoteGroups;
import kvstore.simple.launch.LocalProcesses;
import kvstore.simple.launch.LocalProcesses.Node;
import kvstore.simple.operations.Backend;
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
        LocalProcesses processes = new LocalProcesses(invocation);
        processes.addRouter(() -> startRouter(invocation.directory(), invocation.port()));
        if (invocation.extra().isEmpty()) {
            ServiceProcess.checkPassword(invocation.directory().resolve(LocalProcesses.ROUTER));
        }
        for (int group = 1; group <= Groups.COUNT; group++) {
            processes.addGroup("g" + group, RemoteGroups.port(invocation.port(), group, 1), StoreMain::runNode);
        }
        processes.run(StoreMain.class);
    }

    private static void startRouter(Path data, int port) throws IOException {
        Handler router = GroupRouter.create(authenticatedGroups(data, port));

        // The lock keeps a second router from replacing the password.
        Path directory = data.resolve(LocalProcesses.ROUTER);
        RealDisk.instance().createDirectories(directory);
        Closeable lock = RealDisk.instance().lock(directory.resolve(FileNames.LOCK));
        // A new ring has only group 1, but a backup may need the space of all groups.
        List<Command> joins = IntStream.rangeClosed(2, Groups.COUNT)
                .mapToObj(group -> Command.of("JOIN", group))
                .toList();
        new ServiceProcess(LocalProcesses.ROUTER, directory, port, ServiceProcess.backupsOf(data))
                .start(Backend.of(router, lock).withBeforeRestore(joins));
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
            GroupService service = new GroupService(node.port(), raft.server().handler(), raft.peers(), raft);
            ServiceProcess.stopOnExit(node.label(), service::stop);
        });
    }
}
