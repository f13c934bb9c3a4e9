package kvstore.simple.launch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.simple.raft.RaftServer;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** A Raft node's own view, as its reply to the command {@code RAFT.STATUS}, such as {@code LEADER 2 17 16}. */
public record NodeStatus(Role role, long term, long lastIndex, long commit) {
    public static final String COMMAND = "RAFT.STATUS";

    private static final long TIMEOUT_SECONDS = 2;

    /** Returns a node's Redis API with this command, which is neither logged nor forwarded to the leader. */
    public static Handler addedTo(RaftServer server) {
        return command -> command.name().equals(COMMAND)
                ? replyOf(server)
                : server.handler().handle(command);
    }

    private static Reply replyOf(RaftServer server) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        server.thread().execute(replica -> {
            Status status = replica.status();
            reply.complete(new Reply.Status(
                    status.role() + " " + status.term() + " " + status.log().lastIndex() + " " + status.commit()));
        });
        return reply.completeOnTimeout(new Reply.Failure("ERR the node is busy"), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    public static NodeStatus parse(Reply.Status reply) {
        String[] words = reply.text().split(" ", -1);
        return new NodeStatus(
                Role.valueOf(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
    }
}
