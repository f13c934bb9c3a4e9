package kvstore.simple.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.KeyValueStore;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Server;

/** Raft groups that run as processes on this machine. The ports of their nodes follow the router's port. */
public final class RemoteGroups implements Groups {
    /** Distinguishes a shard's errors, which are results, from those of its node, such as a lost leadership. */
    private static final String SHARD_ERROR = "SHARD ";

    private final int routerPort;
    private final Map<Integer, Client> clients = new ConcurrentHashMap<>();

    public RemoteGroups(int routerPort) {
        this.routerPort = routerPort;
    }

    /** Starts the router's Redis server. The groups need not be running yet. */
    public static Server startRouter(int port) throws IOException {
        return Server.start(port, GroupRouter.create(new RemoteGroups(port)));
    }

    /** Returns the state machine of a node. */
    public static Handler stateMachine(KeyValueStore store) {
        Handler shard = Shard.create(store);
        return command -> {
            try {
                Reply reply = shard.handle(command);
                return reply instanceof Reply.Failure(String message)
                        ? new Reply.Failure(SHARD_ERROR + message)
                        : reply;
            } catch (IllegalArgumentException e) {
                return new Reply.Failure(SHARD_ERROR + "ERR " + e.getMessage());
            }
        };
    }

    /** Returns the Redis port of a node. */
    public static int port(int routerPort, int group, int node) {
        if (group < 1 || group > COUNT || node < 1 || node > NODES) {
            throw new IllegalArgumentException("there is no such node: group=" + group + " node=" + node);
        }
        return routerPort + (group - 1) * NODES + node;
    }

    @Override
    public Reply send(int group, int node, Command command) throws IOException {
        return replyOfShard(clients.computeIfAbsent(port(routerPort, group, node), Client::new)
                .handle(command));
    }

    /** Extracts the shard's reply from a node's reply, or throws the node's own error. */
    static Reply replyOfShard(Reply reply) throws IOException {
        if (!(reply instanceof Reply.Failure(String message))) {
            return reply;
        }
        if (!message.startsWith(SHARD_ERROR)) {
            throw new IOException(message);
        }
        return new Reply.Failure(message.substring(SHARD_ERROR.length()));
    }
}
