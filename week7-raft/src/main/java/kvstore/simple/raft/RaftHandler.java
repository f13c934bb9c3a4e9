package kvstore.simple.raft;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Event;
import kvstore.raft.Request;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Resp;

/**
 * State machine replication of the commands of week 4. A write is appended to the Raft log, and every node executes it
 * once it is committed. A read is executed by the leader alone, once a majority has confirmed its leadership.
 *
 * <p><b>Threads.</b> Connection threads call {@link #handle}. The node's thread calls {@link #apply} and {@link #answer},
 * and is the only thread that executes commands.
 */
public final class RaftHandler implements Handler {
    /** The command was not executed, so it is safe to retry at the leader. */
    public static final Reply NOT_LEADER = new Reply.Failure("TRYAGAIN no leader is available; nothing was changed");

    /** The command may or may not be committed, so a retry could execute it twice. */
    public static final Reply IN_DOUBT =
            new Reply.Failure("ERR in doubt: no majority confirmed the command, but it may still take effect");

    /** A command whose client is waiting. */
    private record Pending(Command command, CompletableFuture<Reply> reply) {}

    private final Handler local;
    private final Consumer<Event> node;
    private final Duration timeout;
    private final Map<Request, Pending> pending = new ConcurrentHashMap<>();

    /** Unique to this run, or the state machine would discard the requests after a restart as duplicates. */
    private final String clientId = UUID.randomUUID().toString();

    /** Guarded by this handler's lock. */
    private long lastNumber;

    /**
     * Creates the handler of one node.
     *
     * @param local executes commands on the node's own store
     * @param node enqueues an event for the node's thread
     */
    public RaftHandler(Handler local, Consumer<Event> node, Duration timeout) {
        this.local = local;
        this.node = node;
        this.timeout = timeout;
    }

    @Override
    public Reply handle(Command command) throws IOException {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Request request = submit(command, reply);
        try {
            return reply.completeOnTimeout(IN_DOUBT, timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } finally {
            pending.remove(request);
        }
    }

    /**
     * Numbers a command, registers it as pending, and passes it to the node. The lock keeps the log in the order of the
     * numbers, because the state machine discards a lower number as a duplicate.
     */
    synchronized Request submit(Command command, CompletableFuture<Reply> reply) throws IOException {
        // exercise week8/simple-service
        Request request = new Request(clientId, ++lastNumber);
        pending.put(request, new Pending(command, reply));
        node.accept(command.isRead() ? new Event.Read(request) : writeEvent(request, command));
        return request;
        // exercise ends
    }

    /** Executes a committed write, and replies if its client is waiting at this node. */
    public void apply(Request request, byte[] payload) throws IOException {
        // exercise week8/simple-service
        Reply reply = execute(decode(payload));
        Pending waiting = pending.remove(request);
        if (waiting != null) {
            waiting.reply().complete(reply);
        }
        // exercise ends
    }

    /** Serves a confirmed read, or reports a failed request. A committed write already has its reply from {@link #apply}. */
    public void answer(Answer answer) throws IOException {
        // exercise week8/simple-service
        Pending waiting = pending.remove(answer.request());
        if (waiting != null) {
            Reply reply = switch (answer.result()) {
                case DONE -> execute(waiting.command());
                case NOT_LEADER -> NOT_LEADER;
                case UNKNOWN -> IN_DOUBT;
            };
            waiting.reply().complete(reply);
        }
        // exercise ends
    }

    /**
     * Executes a command on this node's store. An invalid command fails identically on all nodes, and becomes an error
     * reply. An I/O error is thrown and stops this node, whose store would otherwise diverge.
     */
    private Reply execute(Command command) throws IOException {
        // exercise week8/simple-service
        try {
            return local.handle(command);
        } catch (IllegalArgumentException e) {
            return new Reply.Failure("ERR " + e.getMessage());
        }
        // exercise ends
    }

    /** Returns whether the payload of a log entry is a RESP command. A write batch never starts with an asterisk. */
    public static boolean isCommand(byte[] payload) {
        return payload.length > 0 && payload[0] == '*';
    }

    private static Event writeEvent(Request request, Command command) throws IOException {
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        Resp.writeCommand(payload, command);
        return new Event.Write(new kvstore.raft.Command(request, payload.toByteArray()));
    }

    private static Command decode(byte[] payload) throws IOException {
        return Objects.requireNonNull(Resp.readCommand(new ByteArrayInputStream(payload)));
    }
}
