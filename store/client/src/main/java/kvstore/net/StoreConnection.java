package kvstore.net;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.Snapshot;
import kvstore.net.client.BlackHoleDetector;
import kvstore.net.client.CallTimeout;
import kvstore.net.client.ConnectionProblem;
import kvstore.net.client.FailureDetector;
import kvstore.net.client.OpenCalls;
import kvstore.net.client.PageStream;
import kvstore.net.client.ReadConnection;
import kvstore.net.client.RemoteSnapshot;
import kvstore.net.client.RequestStream;
import kvstore.net.client.RootContextChannel;
import kvstore.net.client.SnapshotLeases;
import kvstore.net.client.WatchStream;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Channels;
import kvstore.net.link.ClientLoop;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.OpenSnapshot;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A low-level connection to one server, for callers that do their own retries and routing: {@link KvClient}, and
 * servers that forward requests. All requests are multiplexed over one stream, and queued requests are batched into one
 * message.
 *
 * <p><b>Errors.</b> If the connection cannot be established or is lost, all pending and later requests fail with a
 * {@link ConnectionLostException}; open a new connection. A {@link kvstore.net.v1.Failure} is returned as a normal
 * reply.
 *
 * <p><b>Threads.</b> Any. Futures are completed by a network thread, which must not be blocked.
 */
public final class StoreConnection implements Closeable, ReadConnection {

    /** The default timeout for a get, a write or a scan page. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The liveness probe. A hello that already has a client ID is answered immediately. */
    private static final HelloRequest SIGN =
            HelloRequest.newBuilder().setClient(1).build();

    private final Address address;
    private final Duration timeout;
    private final ClientLoop loop;
    private final ManagedChannel transport;
    private final Channel channel;
    private final CallOptions options;
    private final RequestStream stream;
    private final BlackHoleDetector blackHole;
    private final OpenCalls calls = new OpenCalls();
    private final SnapshotLeases leases = new SnapshotLeases(this);

    /** Pending operations outside the request stream that any server could handle. */
    private final Map<Object, CompletableFuture<?>> begun = new ConcurrentHashMap<>();

    // Set once, by the event loop or by close().
    private volatile boolean closed;
    // Set once, by close.
    private volatile boolean closedHere;
    // Set once, by the event loop.
    private volatile @Nullable Status lostBecause;
    // Written by the event loop.
    private volatile boolean silent;
    // Set by the loop when the handshake completes.
    private volatile String cluster = "";

    private StoreConnection(
            Address address,
            Login login,
            Duration timeout,
            Supplier<ClientLoop> loops,
            ClientInterceptor... interceptors) {
        this.address = address;
        this.timeout = timeout;
        this.loop = loops.get();
        this.blackHole = new BlackHoleDetector(
                () -> new StoreConnection(address, login, timeout, loops, interceptors).pingAndClose());
        try {
            this.transport = Channels.toStore(address, login, loop.eventLoop(), interceptors);
        } catch (RuntimeException | Error e) {
            loop.releaseAndAwaitStop();
            throw e;
        }
        this.channel = new RootContextChannel(transport);
        Executor inLoop = work -> {
            if (loop.eventLoop().inEventLoop()) {
                work.run();
            } else {
                loop.execute(work);
            }
        };
        this.options = CallOptions.DEFAULT.withExecutor(inLoop).withStreamTracerFactory(blackHole);
        this.stream = RequestStream.open(channel, options, loop, this::lose);
        repeat(Math.max(1, timeout.toMillis() / 4), () -> {
            stream.endIfSilent(timeout);
            return true;
        });
    }

    /**
     * Starts connecting without blocking. Requests can be submitted immediately.
     *
     * @param address {@code host:port}; an IPv6 address is in brackets
     * @throws IllegalArgumentException if the address is malformed
     */
    public static StoreConnection open(String address) {
        return open(Address.parse(address), TIMEOUT);
    }

    /**
     * Like {@link #open(String)}, with an interceptor, for example to add headers.
     *
     * @param interceptor intercepts each call
     */
    public static StoreConnection open(String address, ClientInterceptor interceptor) {
        return open(address, Login.NONE, interceptor);
    }

    /** Like {@link #open(String)}, with a login and interceptors. */
    public static StoreConnection open(String address, Login login, ClientInterceptor... interceptors) {
        return new StoreConnection(Address.parse(address), login, TIMEOUT, ClientLoop::acquire, interceptors);
    }

    /** Like {@link #open(String, Login, ClientInterceptor...)}, for a server that forwards its clients' requests. */
    public static StoreConnection openForForwarding(String address, Login login, ClientInterceptor interceptor) {
        return new StoreConnection(Address.parse(address), login, TIMEOUT, ClientLoop::forForwarding, interceptor);
    }

    public static StoreConnection open(Address address, Duration timeout) {
        return open(address, Login.NONE, timeout);
    }

    public static StoreConnection open(
            Address address, Login login, Duration timeout, ClientInterceptor... interceptors) {
        return new StoreConnection(address, login, timeout, ClientLoop::acquire, interceptors);
    }

    /**
     * Enables failure detection. If the server stops responding, requests fail early so that they can be retried on
     * another node. Requests that only this server can handle keep waiting, unless the server responds on a new
     * connection: this connection then counts as lost.
     */
    public void noticeSilence() {
        repeat(FailureDetector.LOOK_MILLIS, () -> {
            switch (stream.look(!begun.isEmpty())) {
                case ASK_FOR_SIGN ->
                    Callbacks.whenDone(greet(SIGN), (sign, failure) -> {
                        stream.heard();
                        silent = false;
                    });
                case VANISHED -> silent = true;
                case NOTHING -> {}
            }
            if (silent) { // on every tick, because a request that arrives while others are rejected is still sent
                stream.sendElsewhere(noSignOfLife());
                begun.values().forEach(this::failForSilence);
            }
            if (blackHole.tick(silent)) {
                stream.end(Status.UNAVAILABLE.withDescription(
                        "only new connections respond; check the firewall and the MTU"));
            }
            return true;
        });
    }

    private CompletableFuture<HelloReply> pingAndClose() {
        CompletableFuture<HelloReply> response = greet(SIGN);
        Callbacks.whenDone(response, (reply, failure) -> close());
        return response;
    }

    private String noSignOfLife() {
        return "the server at " + address + " gives no sign of life";
    }

    private void failForSilence(CompletableFuture<?> answer) {
        answer.completeExceptionally(new ConnectionLostException(noSignOfLife(), true, null));
    }

    /** Returns whether the failure detector ({@link #noticeSilence}) considers the server unresponsive. */
    public boolean isSilent() {
        return silent;
    }

    /**
     * Makes the future fail if the server becomes unresponsive, and returns it. For operations that any other server
     * can handle.
     */
    @Override
    public <T extends @Nullable Object> CompletableFuture<T> fromAnyServer(CompletableFuture<T> answer) {
        Object mark = new Object();
        begun.put(mark, answer);
        Callbacks.whenDone(answer, (done, failure) -> begun.remove(mark));
        if (silent) {
            failForSilence(answer);
        }
        return answer;
    }

    /** Performs the handshake, which returns the server's identity, limits and features. */
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return fromAnyServer(greet(request));
    }

    private CompletableFuture<HelloReply> greet(HelloRequest request) {
        CompletableFuture<HelloReply> answer = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(StoreGrpc.getHelloMethod(), options), request, new StreamObserver<HelloReply>() {
                    @Override
                    public void onNext(HelloReply reply) {
                        cluster = reply.getCluster();
                        answer.complete(reply);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(notReached(failure));
                    }

                    @Override
                    public void onCompleted() {}
                });
        return answer;
    }

    /** Returns the cluster ID from the server's handshake; empty if it has not reported one. */
    @Override
    public String cluster() {
        return cluster;
    }

    /**
     * Sends a request. Its ID need not be unique: the connection uses its own on the wire, and restores the original in
     * the reply.
     */
    @Override
    public CompletableFuture<Reply> ask(Request request) {
        return stream.ask(request);
    }

    /**
     * Takes a snapshot on the server, and renews its lease until it is closed. Its methods block.
     *
     * @param forwarded as in {@link Request}: the server must not forward the request
     */
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        Request request = Request.newBuilder()
                .setForwarded(forwarded)
                .setOpenSnapshot(OpenSnapshot.getDefaultInstance())
                .build();
        return snapshot(request);
    }

    /** Like {@link #snapshot(boolean)}, for one shard of which the server has a replica. */
    public CompletableFuture<Snapshot> snapshot(String group, boolean forwarded) {
        return snapshot(Request.newBuilder()
                .setForwarded(forwarded)
                .setOpenSnapshot(OpenSnapshot.newBuilder().setGroup(group))
                .build());
    }

    private CompletableFuture<Snapshot> snapshot(Request request) {
        return RemoteSnapshot.open(this, request, CallTimeout.NONE);
    }

    /**
     * Starts a watch. The receiver may be called before this method returns. Delivery pauses while the receiver is not
     * ready, until it calls {@link WatchReceiver.Source#proceed}. If the connection is lost, the watch fails as {@code
     * UNAVAILABLE}.
     */
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver receiver) {
        return WatchStream.begin(
                calls.counted(channel.newCall(StoreGrpc.getWatchMethod(), options)),
                request,
                receiver,
                status -> ConnectionProblem.of(address, status));
    }

    /** Returns whether the connection was lost or closed. */
    public boolean isClosed() {
        return closed;
    }

    /** Closes the connection. Pending requests fail. */
    @Override
    public void close() {
        closedHere = true;
        closed = true;
        blackHole.cancel();
        stream.end(Status.CANCELLED.withDescription("this client has closed it"));
        loop.releaseAndDrain(transport);
    }

    /** Returns the leases of the snapshots that were opened on this connection. */
    @Override
    public SnapshotLeases leases() {
        return leases;
    }

    /** Begins a scan. */
    @Override
    public PageStream pages() {
        return new PageStream(
                channel.newCall(StoreGrpc.getScanMethod(), options),
                calls,
                timeout,
                status -> ConnectionProblem.of(address, status));
    }

    /** Runs a task periodically on the network thread, until it returns {@code false} or the connection is closed. */
    @Override
    public void repeat(long everyMillis, BooleanSupplier work) {
        loop.later(TimeUnit.MILLISECONDS.toNanos(everyMillis), () -> {
            if (!closed && work.getAsBoolean()) {
                repeat(everyMillis, work);
            }
        });
    }

    /**
     * Rejects use after {@link #close}.
     *
     * @throws IllegalStateException if the connection was closed locally; a lost connection is reported elsewhere, as
     *     an {@code IOException}
     */
    @Override
    public void checkNotClosedHere() {
        if (closedHere) {
            throw new IllegalStateException("the connection to " + address + " is closed");
        }
    }

    private String lose(Status status) {
        String reason = ConnectionProblem.of(address, status);
        lostBecause = status; // set before the shutdown, which fails all other calls with its own status
        closed = true;
        blackHole.cancel();
        transport.shutdownNow();
        loop.releaseAndDrain(transport);
        return reason;
    }

    private ConnectionLostException notReached(Throwable failure) {
        Status status = Objects.requireNonNullElse(lostBecause, Status.fromThrowable(failure));
        return new ConnectionLostException(
                ConnectionProblem.of(address, status), false, ConnectionProblem.causeOf(status));
    }
}
