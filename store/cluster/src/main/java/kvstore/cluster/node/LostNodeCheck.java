package kvstore.cluster.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.net.Guard;
import kvstore.net.KvServer;
import kvstore.net.Protection;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.link.Authentication;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;

/**
 * Keeps a node that has lost its data from bootstrapping a second, empty cluster. Its peers still probe its address, so
 * a new cluster first listens there for their calls. Nothing is written meanwhile: each restart repeats the check.
 */
public final class LostNodeCheck {
    /** Four periods of the peers' probes. */
    public static final Duration WAIT = Duration.ofSeconds(2);

    private static final String STARTING = "this node is starting a new cluster; try again shortly";

    private LostNodeCheck() {}

    /**
     * Listens at a node's address, and rejects all calls.
     *
     * @throws IOException as soon as a node of an existing cluster calls
     */
    @SuppressWarnings("try") // the server only needs to run
    public static void run(Member place, NodeOptions options, Duration wait) throws IOException, InterruptedException {
        BlockingQueue<String> peers = new ArrayBlockingQueue<>(1);
        Guard listener = (caller, call) -> {
            if (caller.isNode()) {
                var _ = peers.offer(caller.host()); // one is enough
            }
            throw new RefusedException(Reason.UNAVAILABLE, STARTING);
        };
        Protection protection = new Protection(options.protection().encryption(), listener);
        try (KvServer server = KvServer.start(
                new NoStore(),
                options.forClients(place),
                Authentication.ofSingleServer(protection),
                new NodeGrpc.NodeImplBase() {})) {
            String peer = peers.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
            if (peer != null) {
                throw new IOException("a node at " + peer + " still counts "
                        + place.getAddress() + " as a member of its cluster, so --new would start a second, empty one."
                        + " If this node's disk is not mounted, mount it. If its data is lost, replace --new with"
                        + " --join ADDRESS --replaces NODE. To abandon that cluster, stop all its nodes first");
            }
        }
    }

    /** The guard admits no call to this service. */
    private static final class NoStore implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            throw new IllegalStateException(STARTING);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            throw new IllegalStateException(STARTING);
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            throw new IllegalStateException(STARTING);
        }
    }
}
