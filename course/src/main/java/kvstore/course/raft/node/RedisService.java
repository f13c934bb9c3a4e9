package kvstore.course.raft.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import kvstore.KeyValueStore;
import kvstore.raft.Effect.Answer;
import kvstore.simple.raft.RaftHandler;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/**
 * The Redis API of a Raft node. It forwards commands to the leader, and waits during an election. Only a command that
 * was certainly not executed is retried.
 */
final class RedisService implements Handler {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** No valid command has more. Rejecting the others early limits the size of a log entry. */
    private static final int MAX_ARGUMENTS = 2;

    private final ClusterFile cluster;
    private final NodeThread node;
    private final RaftHandler raft;
    private final Capacity capacity;

    RedisService(ClusterFile cluster, KeyValueStore state, NodeThread node) {
        this.cluster = cluster;
        this.node = node;
        this.raft = new RaftHandler(new Commands(state), node::submit, TIMEOUT);
        this.capacity = new Capacity(state);
    }

    @Override
    public Reply handle(Command command) throws IOException {
        if (command.arguments() > MAX_ARGUMENTS) {
            throw new IllegalArgumentException("too many arguments; no command has more than " + MAX_ARGUMENTS);
        }
        boolean grows = !command.isRead() && !command.name().equals("DEL");
        if (grows
                && !capacity.admits(
                        command.words().stream().mapToLong(word -> word.length).sum())) {
            throw new IOException("the store rejects the write: " + Capacity.FULL);
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            Reply reply = raft.handle(command);
            if (reply.equals(RaftHandler.NOT_LEADER)) {
                reply = forward(command);
            }
            if (!reply.equals(RaftHandler.NOT_LEADER) || System.nanoTime() - deadline > 0) {
                return reply;
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private Reply forward(Command command) throws IOException {
        String leader = node.followedLeader();
        if (leader == null) {
            return RaftHandler.NOT_LEADER;
        }
        try (Client client = new Client(cluster.redisPort(leader))) {
            return client.handle(command);
        } catch (IOException e) {
            if (command.isRead() || e instanceof ConnectException || e.getCause() instanceof ConnectException) {
                return RaftHandler.NOT_LEADER;
            }
            throw e;
        }
    }

    /** Executes a committed command, unless it is a batch from {@link RaftService}. */
    boolean tryApply(kvstore.raft.Command command) throws IOException {
        boolean isOurs = RaftHandler.isCommand(command.change());
        if (isOurs) {
            raft.apply(command.request(), command.change());
        }
        return isOurs;
    }

    void answer(Answer answer) {
        try {
            raft.answer(answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
