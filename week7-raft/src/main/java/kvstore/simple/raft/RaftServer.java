package kvstore.simple.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Message;
import kvstore.raft.store.Replica;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Server;

/**
 * A Raft node as a server: the core of week 7 wired to a disk, a clock and a network. State is persisted before it is
 * acknowledged, so the process may be killed at any time.
 */
public final class RaftServer implements Closeable {
    private final ClusterFile cluster;
    private final String self;
    private final NodeThread thread = new NodeThread();
    private final NodeFiles files;
    private final RedisService redis;

    /**
     * Opens a node of the cluster in a directory.
     *
     * @param commands creates the state machine, which executes committed commands on the node's store. A full
     *     node also creates one for each dry run
     * @throws kvstore.CorruptionException if the node has lost its log, and therefore the record of its votes
     */
    public RaftServer(Path directory, String self, StorageEngine engine, Function<KeyValueStore, Handler> commands)
            throws IOException {
        this(directory, self, engine, commands, Forwarder::send);
    }

    /** Opens a node that sends commands to the leader through {@code forwarder}. */
    public RaftServer(
            Path directory,
            String self,
            StorageEngine engine,
            Function<KeyValueStore, Handler> commands,
            Forwarder forwarder)
            throws IOException {
        Path log = directory.resolve(self).resolve(NodeFiles.LOG).resolve(FileNames.STORE);
        if (!RealDisk.instance().exists(log)) {
            throw DataDirectory.missing(log);
        }
        this.cluster = ClusterFile.read(directory);
        this.self = self;
        this.files = NodeFiles.open(directory.resolve(self), cluster.names(), engine);
        this.redis = new RedisService(cluster, files.state(), commands, thread, forwarder);
    }

    /** Returns the node's Redis API, for a caller that opens the port itself. */
    public Handler handler() {
        return redis;
    }

    /** Opens the node's Redis port. */
    public Server listen() throws IOException {
        return Server.start(cluster.redisPort(self), redis);
    }

    /**
     * Runs the node on the calling thread, until {@link NodeThread#end} is called or the disk fails.
     *
     * @param log receives a line for each change of role, term or leader
     * @param answers is notified of every answer, for callers that submit their own requests to {@link #thread}
     */
    public void run(Consumer<String> log, Consumer<Answer> answers) throws IOException, InterruptedException {
        try (PeerTransport peers = new PeerTransport(cluster, self, thread)) {
            Replica replica = files.replica(self, redis::tryApply, new Replica.Outside() {
                @Override
                public void send(String to, Message message) {
                    peers.send(to, message);
                }

                @Override
                public void answer(Answer answer) {
                    redis.answer(answer);
                    answers.accept(answer);
                }
            });
            thread.run(replica, change -> log.accept(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + change));
        }
    }

    public NodeThread thread() {
        return thread;
    }

    /** Returns the state machine's store. */
    public KeyValueStore state() {
        return files.state();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
