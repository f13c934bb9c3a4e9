package kvstore.course.standalone;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.KeyValueStore;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.operations.Backend;
import kvstore.simple.operations.Backups;
import kvstore.simple.operations.Peers;
import kvstore.simple.operations.Shutdown;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.Forwarder;
import kvstore.simple.raft.RaftHandler;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/**
 * A Raft node of week 8 as the backend of week 10's service.
 *
 * <p>For a backup, the node commits the command {@code MARK id}, and copies its store when it applies that entry. The
 * copy is thus the state at one log index, and has all acknowledged writes even on a follower. Other nodes, and this
 * node after a restart, ignore the entry.
 */
public final class ServiceNode {
    private static final String MARK = "MARK";
    private static final long COPY_TIMEOUT_SECONDS = 10;

    /** The copies that backups are waiting for, by the ID in their mark. */
    private final Map<String, CompletableFuture<NavigableMap<byte[], byte[]>>> copies = new ConcurrentHashMap<>();

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Peers peers;
    private final RaftServer node;

    private ServiceNode(Path directory, ClusterFile cluster, String name) throws IOException {
        // The random ID of the cluster also authenticates its Raft messages.
        peers = new Peers(cluster.id());
        node = new RaftServer(directory, name, new SimpleLeveledEngine(), this::stateMachine, this::forward);
    }

    /** Runs a node of the cluster in a directory on the calling thread, until the JVM exits or the disk fails. */
    public static void run(Path directory, String name, Path backups) throws IOException, InterruptedException {
        ClusterFile cluster = ClusterFile.read(directory);
        new ServiceNode(directory, cluster, name)
                .run(new ServiceProcess(name, directory.resolve(name), cluster.redisPort(name), backups));
    }

    private void run(ServiceProcess process) throws IOException, InterruptedException {
        try {
            process.start(new Backend(node.handler(), this::copy, peers, this::close));
            node.run(line -> System.out.println(process.name() + " " + line), answer -> {});
        } finally {
            ended.complete(true);
        }
    }

    /** A leader that is shutting down has not executed the command, so the follower waits for the next leader. */
    private Reply forward(int leaderPort, Command command) throws IOException {
        Reply reply = Forwarder.send(leaderPort, peers.wrap(command));
        return reply.equals(Shutdown.SHUTTING_DOWN) ? RaftHandler.NOT_LEADER : reply;
    }

    private Handler stateMachine(KeyValueStore store) {
        Handler commands = new Commands(store);
        return command -> command.name().equals(MARK) ? applyMark(command, store) : commands.handle(command);
    }

    /** Runs on the node's thread, so the store cannot change during the copy. */
    @SuppressWarnings("ReferenceEquality") // a full node also applies a command to a scratch copy, as a dry run
    private Reply applyMark(Command mark, KeyValueStore store) {
        CompletableFuture<NavigableMap<byte[], byte[]>> copy = copies.get(mark.text(1));
        if (copy != null && store == node.state()) {
            try {
                copy.complete(Backups.copyOf(new Commands(store)));
            } catch (IOException | RuntimeException e) {
                copy.completeExceptionally(e);
            }
        }
        return Reply.ok();
    }

    private NavigableMap<byte[], byte[]> copy() throws IOException {
        String id = UUID.randomUUID().toString();
        CompletableFuture<NavigableMap<byte[], byte[]>> copy = new CompletableFuture<>();
        copies.put(id, copy);
        try {
            node.handler().handle(Command.of(MARK, id)).as(Reply.Status.class);
            return copy.get(COPY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException | ExecutionException e) {
            throw new IOException("nothing was changed, because the store cannot be copied: " + e.getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("this node lags behind the leader; nothing was changed; try again", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while copying the store");
        } finally {
            copies.remove(id);
        }
    }

    private void close() throws IOException {
        node.thread().end();
        ended.join();
        node.close();
    }
}
