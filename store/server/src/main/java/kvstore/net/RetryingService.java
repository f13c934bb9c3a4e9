package kvstore.net;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.client.WriteAttempts;
import kvstore.net.client.WriteNumbers;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Workers;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * A retrying wrapper for clients that do not retry themselves, such as Redis clients. Requests that fail as
 * unavailable, for example during a leader election, are retried for some seconds. Writes get sequence numbers, so the
 * service deduplicates them. A write fails as {@code UNAVAILABLE} only if none of its attempts can have been applied.
 *
 * <p><b>Threads.</b> Any.
 */
public final class RetryingService implements StoreService, Closeable {
    private static final long PAUSE_MILLIS = 50;
    private static final Failure DROPPED =
            Failures.of(Reason.UNAVAILABLE, "the client closed its connection while the cluster was unavailable");

    private final StoreService service;
    private final Duration timeout;
    private final Supplier<Moment> clock;
    private final Client client;
    private final Connection connection;

    /**
     * Wraps a service, which must assign client IDs.
     *
     * @param timeout how long a request is retried before the failure is returned
     */
    public RetryingService(StoreService service, Duration timeout) {
        this(service, timeout, Moment::now);
    }

    RetryingService(StoreService service, Duration timeout, Supplier<Moment> clock) {
        this(service, timeout, clock, new Client(service), new Connection(() -> false));
    }

    private RetryingService(
            StoreService service, Duration timeout, Supplier<Moment> clock, Client client, Connection connection) {
        this.service = service;
        this.timeout = timeout;
        this.clock = clock;
        this.client = client;
        this.connection = connection;
    }

    /**
     * Returns a view for one caller. All views write under this server's own client ID and end with {@link #close}, so
     * check the caller's permissions before calling them.
     */
    @Override
    public StoreService as(Caller caller) {
        return new RetryingService(
                service.as(new Caller(caller.host(), caller.isNode(), caller.isUser() ? Claim.NODE : caller.claim())),
                timeout,
                clock,
                client,
                connection);
    }

    /**
     * Returns a view for one connection, which stops retrying once that is closed. A late retry could overwrite what
     * the client has since written over another connection.
     */
    public StoreService untilClosed(BooleanSupplier isClosed) {
        return new RetryingService(service, timeout, clock, client, new Connection(isClosed));
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return service.hello(request);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return service.snapshot(forwarded);
    }

    @Override
    public CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
        return scanSnapshot(range, System.nanoTime() + timeout.toNanos());
    }

    private CompletableFuture<Snapshot> scanSnapshot(KeyRange range, long endNanos) {
        return service.scanSnapshot(range).exceptionallyCompose(failure -> {
            if (Failures.ofRead(failure).getReason() != Reason.UNAVAILABLE || System.nanoTime() - endNanos >= 0) {
                return CompletableFuture.failedFuture(failure);
            }
            CompletableFuture<Void> paused = new CompletableFuture<>();
            retry(() -> paused.complete(null), () -> paused.completeExceptionally(failure));
            return paused.thenCompose(_ -> scanSnapshot(range, endNanos));
        });
    }

    @Override
    public CompletableFuture<Snapshot> transactionSnapshot() {
        return service.transactionSnapshot();
    }

    @Override
    public boolean isSharded() {
        return service.isSharded();
    }

    @Override
    public CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
        return service.snapshotOf(group, forwarded);
    }

    @Override
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver receiver) {
        return service.watch(request, receiver);
    }

    /** Sends the write as a node, because no client may send it. */
    @Override
    public CompletableFuture<Boolean> clear() {
        StoreService asNode = client.service.as(new Caller("", true, Claim.NODE));
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        new RetryingService(asNode, timeout, clock, client, connection)
                .ask(List.of(Request.newBuilder().setWrite(ClearWrite.create()).build()), reply::complete);
        return reply.thenCompose(done -> done.hasFailure() && !isFailure(done, Reason.UNSUPPORTED)
                ? CompletableFuture.failedFuture(new RefusedException(
                        done.getFailure().getReason(), done.getFailure().getMessage()))
                : CompletableFuture.completedFuture(!done.hasFailure()));
    }

    @Override
    public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        getAtomically(gets, workers, answer, System.nanoTime() + timeout.toNanos());
    }

    /** Retries the gets of unavailable shards in one call, so that they still share their snapshots. */
    private void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer, long endNanos) {
        boolean mayRetry = System.nanoTime() - endNanos < 0;
        Set<Long> unavailable = ConcurrentHashMap.newKeySet();
        AtomicInteger missing = new AtomicInteger(gets.size());
        service.getAtomically(gets, workers, reply -> {
            if (mayRetry && isFailure(reply, Reason.UNAVAILABLE)) {
                unavailable.add(reply.getId());
            } else {
                answer.accept(reply);
            }
            if (missing.decrementAndGet() == 0 && !unavailable.isEmpty()) {
                List<Request> rest = gets.stream()
                        .filter(get -> unavailable.contains(get.getId()))
                        .toList();
                retry(() -> getAtomically(rest, workers, answer, endNanos), () -> fail(rest, DROPPED, answer));
            }
        });
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        if (connection.hasDroppedRequest) {
            fail(requests, DROPPED, answer);
            return;
        }
        long endNanos = System.nanoTime() + timeout.toNanos();
        List<Request> writes = requests.stream().filter(Request::hasWrite).toList();
        if (!writes.isEmpty()) {
            write(writes, answer, endNanos);
        }
        List<Request> others =
                requests.stream().filter(request -> !request.hasWrite()).toList();
        if (!others.isEmpty()) {
            ask(others, (request, reply) -> answer.accept(reply), endNanos);
        }
    }

    /** Retries {@code UNAVAILABLE} replies until the deadline. */
    private void ask(List<Request> requests, BiConsumer<Request, Reply> answer, long endNanos) {
        Map<Long, Request> byId = requests.stream().collect(Collectors.toMap(Request::getId, Function.identity()));
        service.ask(requests, reply -> {
            Request request = Objects.requireNonNull(byId.get(reply.getId()));
            settle(request, reply, new WriteAttempts(), answer, endNanos);
        });
    }

    private void settle(
            Request request, Reply reply, WriteAttempts attempts, BiConsumer<Request, Reply> answer, long endNanos) {
        attempts.record(reply, null);
        Runnable finish = () -> answer.accept(request, request.hasWrite() ? attempts.outcome(reply) : reply);
        if (isFailure(reply, Reason.UNAVAILABLE) && System.nanoTime() - endNanos < 0) {
            retry(
                    () -> service.ask(List.of(request), next -> settle(request, next, attempts, answer, endNanos)),
                    finish);
        } else {
            finish.run();
        }
    }

    private void write(List<Request> requests, Consumer<Reply> answer, long endNanos) {
        Callbacks.whenDone(client.greeting(), (hello, failure) -> {
            if (failure == null) {
                write(requests, hello.getClient(), answer, endNanos);
            } else if (System.nanoTime() - endNanos < 0) {
                retry(() -> write(requests, answer, endNanos), () -> fail(requests, DROPPED, answer));
            } else {
                fail(requests, Failures.of(failure), answer);
            }
        });
    }

    private void write(List<Request> requests, long number, Consumer<Reply> answer, long endNanos) {
        Moment first = clock.get();
        List<Request> numbered = requests.stream()
                .map(request -> client.numbered(request, number))
                .toList();
        ask(
                numbered,
                (request, reply) -> {
                    client.numbers.answered(request.getWrite().getNumber());
                    if (isFailure(reply, Reason.CLIENT_FORGOTTEN)) {
                        client.forget(number);
                    }
                    if (reply.hasFailure()
                            && WriteNumbers.wasNotDone(reply.getFailure().getReason(), first, clock.get())) {
                        Write.Builder rest = WriteNumbers.rest(request.getWrite(), reply.getFailure());
                        write(List.of(request.toBuilder().setWrite(rest).build()), answer, endNanos);
                    } else {
                        answer.accept(reply);
                    }
                },
                endNanos);
    }

    private static boolean isFailure(Reply reply, Reason reason) {
        return reply.hasFailure() && reply.getFailure().getReason() == reason;
    }

    private static void fail(List<Request> requests, Failure failure, Consumer<Reply> answer) {
        requests.forEach(request -> answer.accept(Failures.reply(request.getId(), failure)));
    }

    /** Runs the next attempt after a pause, or gives up if the connection is closed by then. */
    private void retry(Runnable attempt, Runnable giveUp) {
        Runnable next = () -> {
            if (connection.isClosed.getAsBoolean()) {
                connection.hasDroppedRequest = true;
                giveUp.run();
            } else {
                attempt.run();
            }
        };
        var _ = client.timer.schedule(next, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Stops retrying; pending retries never get a reply. Close all users of this service first. */
    @Override
    public void close() {
        client.timer.shutdownNow();
    }

    private static final class Connection {
        private final BooleanSupplier isClosed;

        /** If set, the rest of the pipeline fails too, because it has waited just as long. */
        private volatile boolean hasDroppedRequest;

        Connection(BooleanSupplier isClosed) {
            this.isClosed = isClosed;
        }
    }

    /** The client session that all callers share. */
    private static final class Client {
        private final StoreService service;
        private final WriteNumbers numbers = new WriteNumbers();
        private final ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(Workers.named("kv-again"));

        /** The handshake that supplies the client ID; {@code null} if a new ID is needed. Guarded by this. */
        private @Nullable CompletableFuture<HelloReply> greeting;

        Client(StoreService service) {
            this.service = service;
        }

        Request numbered(Request request, long number) {
            return request.toBuilder()
                    .setWrite(numbers.number(request.getWrite().toBuilder(), number))
                    .build();
        }

        synchronized CompletableFuture<HelloReply> greeting() {
            if (greeting == null || greeting.isCompletedExceptionally()) {
                greeting = service.hello(HelloRequest.getDefaultInstance());
            }
            return greeting;
        }

        synchronized void forget(long number) {
            boolean hasNumber = greeting != null && greeting.isDone() && !greeting.isCompletedExceptionally();
            if (hasNumber && greeting().join().getClient() == number) {
                greeting = null;
            }
        }
    }
}
