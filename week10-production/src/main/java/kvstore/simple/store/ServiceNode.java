package kvstore.simple.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.KeyValueStore;
import kvstore.codec.Printable;
import kvstore.simple.launch.NodeStatus;
import kvstore.simple.operations.Backend;
import kvstore.simple.operations.Backups;
import kvstore.simple.operations.Backups.Restoring;
import kvstore.simple.raft.ClusterFile;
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
 *
 * <p>A restore cannot hold back the clients of the other nodes. So it writes with {@code RESTORE.SET key value}, which the
 * state machine rejects if the key has another value by then.
 */
public final class ServiceNode {
    private static final String MARK = "MARK";
    private static final String RESTORE_SET = "RESTORE.SET";
    private static final long COPY_TIMEOUT_SECONDS = 10;

    /** The copies that backups are waiting for, by the ID in their mark. */
    private final Map<String, CompletableFuture<NavigableMap<byte[], byte[]>>> copies = new ConcurrentHashMap<>();

    private final PeerNode node;

    private ServiceNode(Path directory, String name) throws IOException {
        node = new PeerNode(directory, name, this::stateMachine);
    }

    /** Runs a node of the cluster in a directory on the calling thread, until the JVM exits or the disk fails. */
    public static void run(Path directory, String name, Path backups) throws IOException, InterruptedException {
        int port = ClusterFile.read(directory).redisPort(name);
        new ServiceNode(directory, name).run(new ServiceProcess(name, directory.resolve(name), port, backups));
    }

    private void run(ServiceProcess process) throws IOException, InterruptedException {
        Restoring restoring = new Restoring(List.of(), RESTORE_SET);
        Backend backend = new Backend(NodeStatus.addedTo(node.server()), this::copy, node.peers(), node, restoring);
        node.run(process.name(), () -> process.start(backend));
    }

    private Handler stateMachine(KeyValueStore store) {
        Handler commands = new Commands(store);
        return command -> switch (command.name()) {
            case MARK -> applyMark(command, store);
            case RESTORE_SET -> setUnlessWritten(command, commands);
            default -> commands.handle(command);
        };
    }

    private static Reply setUnlessWritten(Command set, Handler store) throws IOException {
        set.requireArguments(2);
        byte[] key = set.bytes(1);
        byte[] present =
                store.handle(Command.of("GET", key)).as(Reply.Bulk.class).value();
        return present == null || Arrays.equals(present, set.bytes(2))
                ? store.handle(Command.of("SET", key, set.bytes(2)))
                : new Reply.Failure("ERR a client of another node has written '" + Printable.abbreviated(key)
                        + "' meanwhile; stop the clients, and delete their keys");
    }

    /** Runs on the node's thread, so the store cannot change during the copy. */
    @SuppressWarnings("ReferenceEquality") // a full node also applies a command to a scratch copy, as a dry run
    private Reply applyMark(Command mark, KeyValueStore store) {
        CompletableFuture<NavigableMap<byte[], byte[]>> copy = copies.get(mark.text(1));
        if (copy != null && store == node.server().state()) {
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
            node.server().handler().handle(Command.of(MARK, id)).as(Reply.Status.class);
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
}
