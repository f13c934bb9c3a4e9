package kvstore.etcd.server;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.watch.Responder;
import kvstore.net.Caller;
import kvstore.net.http.GrpcHttpPort;
import kvstore.net.http.ReadThrottle;
import kvstore.net.link.Callbacks;
import kvstore.net.listen.IncomingRequest;
import kvstore.net.listen.Listeners;
import kvstore.net.listen.StreamControl;
import kvstore.net.listen.StreamMonitor;
import kvstore.net.memory.Leases;
import org.jspecify.annotations.Nullable;

/**
 * One call of a client, over gRPC or the JSON gateway: its caller, its memory and its responses.
 *
 * <p><b>Threads.</b> As for {@link Responder}; {@link #permissions} and {@link #ended} are thread-safe too.
 */
final class Call<R extends Message> implements Responder<R> {
    /** How often a stall is excused because this node had stopped reading, and so had missed any window updates. */
    private static final int MAX_EXCUSED_STALLS = 5;

    private final ServerCall<?, R> transport;
    private final Dispatcher dispatcher;
    private final Channel connection;
    private final Access.Sender sender;
    private final ResponseMemory memory;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private @Nullable IncomingRequest incoming;
    private ResponseHeader lastHeader = ResponseHeader.getDefaultInstance();
    private boolean hasSentHeaders;
    private boolean hasResponded;
    private int excusedStalls;
    private Status status = Status.CANCELLED;

    /** Receives the events of a call, on its thread. An exception fails the call. */
    interface Handler<Q> {
        default void onRequest(Q request) {}

        /** The client will send no more requests. */
        default void onHalfClose() {}

        /** The call has started, or the client has caught up with the responses. */
        default void onReady() {}

        /** Runs about once a second, for streaming calls. */
        default void onTick() {}
    }

    Call(ServerCall<?, R> transport, Dispatcher dispatcher, Access.Sender sender, Leases leases) {
        this.transport = transport;
        this.dispatcher = dispatcher;
        this.connection = connectionOf(transport);
        this.sender = sender;
        this.memory = new ResponseMemory(leases, this::onStalled, dispatcher.log());
        if (transport instanceof HttpCall<?, ?> http) {
            http.track(this.memory::recordProgress);
        } else {
            StreamMonitor.track(connection, this.memory::recordProgress);
            if (transport.getMethodDescriptor().getType().clientSendsOneMessage()) {
                this.incoming = StreamControl.current().admitRequest(leases, this::onRequestStalled);
            } else {
                StreamControl.current().shareWindows();
            }
        }
    }

    private void onRequestStalled() {
        networkThread().execute(() -> {
            if (!ReadThrottle.of(connection).isPaused()) { // otherwise the client waits for this node
                Listeners.abort(connection);
            }
        });
    }

    /** Lets other large requests arrive, although this one is unanswered. */
    void passTurn() {
        if (incoming != null) {
            incoming.close();
        }
    }

    private void onStalled() {
        networkThread().execute(this::disconnectIfStalled);
    }

    private void disconnectIfStalled() {
        if (transport.isReady() || (transport instanceof HttpCall<?, ?> http && http.isPrinting())) {
            memory.recordProgress(); // the call waits for this node
        } else if (ReadThrottle.of(connection).isPaused() && excusedStalls++ < MAX_EXCUSED_STALLS) {
            memory.recordProgress();
            CallLimits.startWaitingWrites(connection);
        } else {
            Listeners.abort(connection);
        }
    }

    static Channel connectionOf(ServerCall<?, ?> transport) {
        Channel connection = transport.getAttributes().get(GrpcHttpPort.CONNECTION);
        if (connection == null) {
            throw EtcdError.CANCELED.exception();
        }
        return connection;
    }

    /** Returns the call's thread. Unlike {@link #execute}, it also runs tasks after the call has ended. */
    Executor networkThread() {
        return connection.eventLoop();
    }

    Channel connection() {
        return connection;
    }

    /** Returns whether the transport charges the request itself, from its first byte. */
    boolean isRequestCharged() {
        return transport instanceof HttpCall<?, ?>;
    }

    Caller caller() {
        return sender.caller();
    }

    Permissions permissions() {
        return new Permissions(dispatcher.access().rightsOf(caller()));
    }

    /** Completes, on the call's thread, when the call is finished or canceled. */
    CompletableFuture<@Nullable Void> ended() {
        return ended;
    }

    @Override
    public void checkRead(KeySpan span) {
        new Permissions(dispatcher.access().rightsOf(sender.current())).checkRead(span);
    }

    @Override
    public void execute(Runnable task) {
        networkThread().execute(() -> run(task));
    }

    /** Runs a task unless the call has ended, and fails the call if the task throws. */
    void run(Runnable task) {
        if (!ended.isDone()) {
            try {
                task.run();
            } catch (RuntimeException e) {
                fail(e);
            }
        }
    }

    /** Passes the value of a future to an action on the call's thread, or fails the call. */
    <T extends @Nullable Object> void when(CompletableFuture<T> future, Consumer<T> action) {
        Callbacks.whenDone(
                future,
                (value, failure) -> execute(() -> {
                    if (failure == null) {
                        action.accept(value);
                    } else {
                        fail(failure);
                    }
                }));
    }

    /** Runs a task every second until the call ends. */
    void everySecond(Runnable task) {
        Future<?> timer = connection.eventLoop().scheduleWithFixedDelay(() -> run(task), 1, 1, TimeUnit.SECONDS);
        Callbacks.whenDone(ended, (none, failure) -> timer.cancel(false));
    }

    @Override
    public boolean isReady() {
        return transport.isReady();
    }

    /** Sets the unsent bytes below which the call {@linkplain #isReady is ready}. */
    void setReadyThreshold(int bytes) {
        transport.setOnReadyThreshold(bytes);
    }

    @Override
    public void requestNext() {
        transport.request(1);
    }

    /** Sends the response headers. Clients of a stream may wait for them before they send a request. */
    void sendHeaders() {
        if (!hasSentHeaders) {
            hasSentHeaders = true;
            transport.sendHeaders(new Metadata());
        }
    }

    @Override
    public ResponseHeader header(long revision) {
        if (lastHeader.getRevision() != revision) {
            lastHeader = dispatcher.identity().header(revision);
        }
        return lastHeader;
    }

    /** Sends a response whose header has only the revision. */
    void respond(R response) {
        send(dispatcher.identity().stamp(response));
    }

    @Override
    public void send(R response) {
        sendHeaders();
        transport.sendMessage(response);
        hasResponded = true;
        memory.awaitClient();
    }

    /** Ends the call successfully. */
    void finish() {
        close(Status.OK);
    }

    @Override
    public void fail(Throwable failure) {
        if (!ended.isDone()) {
            close(dispatcher.report(failure));
        }
    }

    /** Returns the status of a call that has ended. */
    Status status() {
        return status;
    }

    private void close(Status status) {
        this.status = status;
        transport.close(status, new Metadata());
        ended.complete(null);
        if (!hasResponded) {
            memory.close(); // a failed read must not keep its memory until the client reads the error
        }
    }

    /** Call when the transport has written the last response, or has dropped the call. */
    void onTransportClosed() {
        ended.complete(null);
        memory.close();
    }

    @Override
    public ResponseMemory budget() {
        return memory;
    }

    /** Accounts for the call's response. Never fails, because a write has been applied by then. */
    void holdAtLeast(long responseBytes) {
        memory.holdAtLeast(responseBytes);
    }

    @Override
    public void releaseMemory() {
        hasResponded = false;
        excusedStalls = 0;
        memory.release();
    }

    @Override
    public void awaitMemory(Runnable task) {
        memory.awaitRetry(() -> execute(task));
    }
}
