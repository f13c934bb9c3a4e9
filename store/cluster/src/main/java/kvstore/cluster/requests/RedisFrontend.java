package kvstore.cluster.requests;

import java.io.Closeable;
import java.io.IOException;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.net.Protection;
import kvstore.net.RetryingService;
import kvstore.net.StoreService;
import kvstore.net.redis.RedisServer;

/** A node's Redis protocol front end. Redis clients do not retry, so it retries their commands during an election. */
public final class RedisFrontend implements Closeable {

    private final RetryingService retrying;
    private final RedisServer server;

    private RedisFrontend(RetryingService retrying, RedisServer server) {
        this.retrying = retrying;
        this.server = server;
    }

    public static RedisFrontend start(
            StoreService node, String host, int port, Protection protection, ClusterTiming timing) throws IOException {
        RetryingService retrying = new RetryingService(node, timing.redisTimeout());
        try {
            return new RedisFrontend(retrying, RedisServer.start(retrying, host, port, protection));
        } catch (IOException | RuntimeException | Error e) {
            retrying.close();
            throw e;
        }
    }

    public int connections() {
        return server.connections();
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
        retrying.close();
    }
}
