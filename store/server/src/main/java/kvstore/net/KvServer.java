package kvstore.net;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.base.HeapGauge;
import kvstore.base.MemoryPlan;
import kvstore.net.link.Authentication;
import kvstore.net.link.Callbacks;
import kvstore.net.link.NetworkThread;
import kvstore.net.link.OneShard;
import kvstore.net.link.Workers;
import kvstore.net.listen.ClientLimit;
import kvstore.net.listen.Listeners;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.server.MemoryInterceptor;
import kvstore.net.server.OpenSnapshots;
import kvstore.net.server.PeerCalls;
import kvstore.net.server.ReaderBudget;
import kvstore.net.server.StoreEndpoint;
import kvstore.net.server.UnaryCalls;
import kvstore.net.server.WellKnownServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a {@link StoreService} over gRPC.
 *
 * <p><b>Lifecycle.</b> The server does not own the service. Close the server first.
 */
public final class KvServer implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(KvServer.class);

    private static final Duration SNAPSHOT_LEASE = Duration.ofSeconds(30);
    private static final int SECONDS_TO_DRAIN = 5;

    /** Sized to a machine's memory and file descriptors. */
    private static final int MAX_CLIENTS = 20_000;

    private final String host;
    private final int port;
    private final Server server;
    private final EventLoopGroup loops;
    private final ExecutorService workers;
    private final Leases leases;
    private final ReaderBudget readers;
    private final OpenSnapshots snapshots;
    private final StoreEndpoint endpoint;
    private final ClientLimit limit = new ClientLimit(MAX_CLIENTS, "gRPC");
    private final WellKnownServices wellKnown = new WellKnownServices();

    private KvServer(
            StoreService service,
            InetSocketAddress address,
            MemoryBudget memory,
            Authentication authentication,
            List<BindableService> others)
            throws IOException {
        this.host = address.getHostString();
        this.loops = NetworkThread.group(Math.max(2, Runtime.getRuntime().availableProcessors()), "kv-server");
        this.workers = Workers.compensating("kv-scan");
        this.leases = new Leases(memory);
        MemoryPlan plan = MemoryPlan.OF_PROCESS;
        long readerBytes = authentication.isOfNode() ? plan.nodeReaderBytes() : plan.serverReaderBytes();
        this.readers =
                new ReaderBudget(readerBytes, Allowance.OF_CONNECTIONS, HeapGauge.RETAINED, workers, System::nanoTime);
        this.snapshots = new OpenSnapshots(SNAPSHOT_LEASE, System::nanoTime, readers);
        this.endpoint =
                new StoreEndpoint(authentication.guard().around(service, "grpc"), snapshots, loops, workers, memory);
        UnaryCalls singleCalls = new UnaryCalls(loops, memory);
        this.server = Listeners.forGrpc(address, loops, limit, authentication, memory)
                .addTransportFilter(singleCalls)
                // The last interceptor runs first, so a call that was queued still has its caller.
                .addService(ServerInterceptors.intercept(
                        endpoint, new MemoryInterceptor(leases, loops), new OneShard(), authentication, singleCalls))
                .addServices(Stream.concat(others.stream(), wellKnown.all().stream())
                        .map(other -> ServerInterceptors.intercept(
                                other, authentication.guard().observers()))
                        .map(other -> ServerInterceptors.intercept(other, new PeerCalls(), authentication))
                        .toList())
                .build();
        try {
            server.start();
        } catch (IOException e) {
            stopThreads();
            throw new Address(host, address.getPort()).cannotListen(e);
        }
        this.port = server.getPort();
        expireSnapshots();
    }

    /**
     * Starts a server without TLS, for clients on this machine.
     *
     * @param host the loopback name or address on which to listen, such as {@code 127.0.0.1}
     * @param port 0 for any free port
     * @param others additional gRPC services to serve at the same address
     * @throws IOException if the address cannot be used, such as a port that is in use
     */
    public static KvServer start(StoreService service, String host, int port, BindableService... others)
            throws IOException {
        return start(service, host, port, Protection.ofLoopback(host), others);
    }

    /** Starts a server on any host. With {@link Protection#NONE}, every client that reaches it has full access. */
    public static KvServer start(
            StoreService service, String host, int port, Protection protection, BindableService... others)
            throws IOException {
        return new KvServer(
                service,
                Address.toListenOn(host, port),
                MemoryBudget.OF_PROCESS,
                Authentication.ofSingleServer(protection),
                List.of(others));
    }

    static KvServer start(StoreService service, String host, int port, MemoryBudget memory, BindableService... others)
            throws IOException {
        return new KvServer(
                service,
                Address.toListenOn(host, port),
                memory,
                Authentication.ofSingleServer(Protection.NONE),
                List.of(others));
    }

    /**
     * Starts a server that authenticates its callers, or a cluster node, which distinguishes other nodes from clients.
     */
    public static KvServer start(
            StoreService service, Address address, Authentication authentication, BindableService... others)
            throws IOException {
        return new KvServer(
                service,
                Address.toListenOn(address.host(), address.port()),
                MemoryBudget.OF_PROCESS,
                authentication,
                List.of(others));
    }

    /** Returns the listening address as {@code host:port}. */
    public String address() {
        return new Address(host, port()).toString();
    }

    /** Returns the number of open connections. */
    public int connections() {
        return limit.count();
    }

    public int port() {
        return port;
    }

    /**
     * Shuts down gracefully: stops accepting requests, allows a few seconds for those in flight, and closes all
     * connections. Requests that arrive meanwhile are rejected as not executed.
     */
    @Override
    public void close() throws IOException {
        if (!server.isShutdown()) {
            wellKnown.end(); // gRPC logs a stack trace if this is repeated
        }
        server.shutdown();
        endpoint.drain();
        if (!Workers.awaitEnd(server::awaitTermination, SECONDS_TO_DRAIN)) {
            server.shutdownNow();
            Workers.awaitEnd(server::awaitTermination, SECONDS_TO_DRAIN);
        }
        stopThreads();
        snapshots.closeAll();
    }

    /** Schedules periodic closing of expired snapshots, and of readers beyond the budget, until the server shuts down. */
    private void expireSnapshots() {
        Callbacks.later(loops.next(), SNAPSHOT_LEASE.toNanos() / 10, () -> {
            if (!server.isShutdown()) {
                workers.execute(this::closeExpiredSnapshots);
                readers.check();
                expireSnapshots();
            }
        });
    }

    private void closeExpiredSnapshots() {
        try {
            snapshots.closeExpired();
        } catch (IOException | RuntimeException e) {
            LOG.warn("a snapshot was not closed properly; the store may keep old files until it is opened again", e);
        }
    }

    private void stopThreads() {
        Workers.close(workers);
        Workers.awaitEnd(loops.shutdownGracefully(0, 1, TimeUnit.SECONDS)::await, SECONDS_TO_DRAIN);
        leases.close();
    }
}
