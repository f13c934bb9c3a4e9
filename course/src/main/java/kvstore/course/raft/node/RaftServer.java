package kvstore.course.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.net.KvServer;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Message;
import kvstore.raft.store.Replica;
import kvstore.simple.server.Server;

/** A Raft node as a server process: the core of week 7 wired to a disk, a clock and a network. */
final class RaftServer {
    private RaftServer() {}

    /**
     * Runs a node. State is persisted before it is acknowledged, so the process may be killed at any time.
     *
     * @param directory the cluster's directory
     * @throws kvstore.CorruptionException if the node has lost its log, and therefore the record of its votes
     */
    @SuppressWarnings("try") // the servers are never referenced in the try body
    static void run(Path directory, ClusterFile cluster, String self) throws IOException, InterruptedException {
        Path own = directory.resolve(self);
        Path log = own.resolve(NodeFiles.LOG).resolve(FileNames.STORE);
        if (!RealDisk.instance().exists(log)) {
            throw DataDirectory.missing(log);
        }
        String engine = NodeFiles.engineOf(own);
        NodeThread thread = new NodeThread();
        try (NodeFiles files = NodeFiles.open(own, cluster.names(), engine);
                PeerTransport peers = new PeerTransport(cluster, self, thread)) {
            RaftService service = new RaftService(cluster, files.state(), thread);
            RedisService redis = new RedisService(cluster, files.state(), thread);
            Replica replica = files.replica(self, redis::tryApply, new Replica.Outside() {
                @Override
                public void send(String to, Message message) {
                    peers.send(to, message);
                }

                @Override
                public void answer(Answer answer) {
                    if (service.isOrigin(answer.request())) {
                        service.answer(answer);
                    } else {
                        redis.answer(answer);
                    }
                }
            });
            try (KvServer server = KvServer.start(
                            service,
                            cluster.address(self).host(),
                            cluster.address(self).port());
                    Server redisServer = engine.equals(NodeFiles.SIMPLE_ENGINE)
                            ? Server.start(cluster.redisPort(self), redis)
                            : null) {
                thread.run(replica);
            }
        }
    }
}
