package kvstore.course.standalone;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.simple.cluster.GroupRouter;
import kvstore.simple.cluster.Groups;
import kvstore.simple.cluster.RemoteGroups;
import kvstore.simple.operations.Backend;
import kvstore.simple.operations.GroupService;
import kvstore.simple.operations.Peers;
import kvstore.simple.raft.ClusterFile;

/**
 * The whole course: a router over Raft groups, with a password, metrics, backups and a clean shutdown. The router is the
 * only client of the groups, so it alone checks the password, counts the commands and copies the store.
 */
public final class StartShardedService {
    private static final String ROUTER = "router";

    private StartShardedService() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 3, invocation -> {
            Path directory = invocation.directory();
            if (!ClusterFile.isIn(directory.resolve("g1"))) {
                ClusterFile.requireEmpty(directory);
            }
            if (invocation.process() == null) {
                ServiceProcess.checkPassword(directory.resolve(ROUTER));
            }
            LocalNodes nodes = new LocalNodes(invocation);
            nodes.addRouter(ROUTER, invocation.port(), StartShardedService::startRouter);
            for (int group = 1; group <= Groups.COUNT; group++) {
                String prefix = "g" + group;
                nodes.addNodes(
                        prefix,
                        RemoteGroups.port(invocation.port(), group, 1),
                        name -> _ -> runNode(directory.resolve(prefix), name, prefix + name));
            }
            nodes.run(StartShardedService.class);
        });
    }

    private static void startRouter(Invocation invocation) throws IOException {
        Path directory = invocation.directory();
        List<Peers> secrets = new ArrayList<>();
        for (int group = 1; group <= Groups.COUNT; group++) {
            secrets.add(PeerNode.peersOf(directory.resolve("g" + group)));
        }
        Groups remote = new RemoteGroups(invocation.port());
        Groups groups = (group, node, command) ->
                remote.send(group, node, secrets.get(group - 1).wrap(command));

        // The lock keeps a second router from replacing the password.
        Path own = directory.resolve(ROUTER);
        RealDisk.instance().createDirectories(own);
        Closeable lock = RealDisk.instance().lock(own.resolve(FileNames.LOCK));
        new ServiceProcess(ROUTER, own, invocation.port(), ServiceProcess.backupsOf(directory))
                .start(Backend.of(GroupRouter.create(groups), lock));
    }

    private static void runNode(Path group, String name, String label) throws IOException, InterruptedException {
        int port = ClusterFile.read(group).redisPort(name);
        PeerNode node = new PeerNode(group, name, RemoteGroups::stateMachine);
        node.run(label, () -> {
            GroupService service = new GroupService(port, node.server().handler(), node.peers(), node);
            ServiceProcess.stopOnExit(label, service::stop);
        });
    }
}
