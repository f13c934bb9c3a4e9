package kvstore.simple.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import kvstore.KeyValueStore;
import kvstore.raft.Effect.Answer;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/**
 * The Redis API of a Raft node. It forwards commands to the leader, and waits during an election. Only a command that
 * was certainly not executed is retried.
 */
final class RedisService implements Handler {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** Limits the size of a log entry. It allows a key and a value of the largest size, and some short words. */
    private static final int MAX_COMMAND_BYTES = 2 * Command.MAX_WORD_BYTES + 1024;

    private final ClusterFile cluster;
    private final NodeThread node;
    private final RaftHandler raft;
    private final Function<KeyValueStore, Handler> commands;
    private final Capacity capacity;
    private final Forwarder forwarder;

    RedisService(
            ClusterFile cluster,
            KeyValueStore state,
            Function<KeyValueStore, Handler> commands,
            NodeThread node,
            Forwarder forwarder) {
        this.cluster = cluster;
        this.node = node;
        this.raft = new RaftHandler(commands.apply(state), node::submit, TIMEOUT);
        this.commands = commands;
        this.capacity = new Capacity(state);
        this.forwarder = forwarder;
    }

    @Override
    public Reply handle(Command command) throws IOException {
        long bytes = command.words().stream().mapToLong(word -> word.length).sum();
        if (bytes > MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException("a command has at most " + MAX_COMMAND_BYTES + " bytes");
        }
        // Decided before the command is logged: the nodes measure at different times, and must apply the same commands.
        if (!command.isRead() && !capacity.admits(bytes) && capacity.wouldGrow(command, commands)) {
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
        try {
            return forwarder.forward(cluster.redisPort(leader), command);
        } catch (IOException e) {
            if (command.isRead() || e instanceof ConnectException || e.getCause() instanceof ConnectException) {
                return RaftHandler.NOT_LEADER;
            }
            throw e;
        }
    }

    /** Executes a committed command, unless it is a batch from {@code kv --connect}. */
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
