package kvstore.simple.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kvstore.KeyValueStore;
import kvstore.simple.operations.Peers;
import kvstore.simple.operations.Shutdown;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.Forwarder;
import kvstore.simple.raft.RaftHandler;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.ServerEngine;

/** A Raft node of week 8 that authenticates what it forwards, and can be closed while it runs. */
final class PeerNode implements Closeable {
    /** Opens the node's port for clients. */
    @FunctionalInterface
    interface Listener {
        void start() throws IOException;
    }

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Peers peers;
    private final RaftServer server;

    PeerNode(Path directory, String name, Function<KeyValueStore, Handler> stateMachine) throws IOException {
        peers = peersOf(directory);
        server = new RaftServer(directory, name, new ServerEngine(), stateMachine, this::forward);
    }

    /** The random ID of a cluster is its secret. It also authenticates the Raft messages. */
    static Peers peersOf(Path directory) throws IOException {
        return new Peers(ClusterFile.read(directory).id());
    }

    Peers peers() {
        return peers;
    }

    RaftServer server() {
        return server;
    }

    /** Runs the node on the calling thread, until it is closed or the disk fails. */
    void run(String label, Listener listener) throws IOException, InterruptedException {
        try {
            listener.start();
            server.run(line -> System.out.println(label + " " + line), _ -> {});
        } finally {
            ended.complete(true);
        }
    }

    /** A leader that is shutting down has not executed the command, so the follower waits for the next leader. */
    private Reply forward(int leaderPort, Command command) throws IOException {
        Reply reply = Forwarder.send(leaderPort, peers.wrap(command));
        return reply.equals(Shutdown.SHUTTING_DOWN) ? RaftHandler.NOT_LEADER : reply;
    }

    @Override
    public void close() throws IOException {
        server.thread().end();
        ended.join();
        server.close();
    }
}
