package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.grpc.Status;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.CountCache;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.KeySpace;
import kvstore.etcd.mvcc.Operations;
import kvstore.etcd.mvcc.RangeQuery;
import kvstore.etcd.mvcc.RequestValidator;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseGrantResponse;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;
import kvstore.etcd.watch.Replica;
import kvstore.net.RefusedException;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Workers;
import kvstore.net.v1.Failure.Reason;

/**
 * Runs requests on the cluster. Writes go through the Raft log; reads wait for a barrier and then use the local replica.
 *
 * <p>etcd's clients do not number their writes, so the cluster cannot deduplicate them. A write is therefore retried
 * only if it is certain that it was not applied.
 *
 * <p>Thread-safe. Futures complete on threads that must not be blocked.
 */
final class Backend implements Replica, Closeable {
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    /** With the default failover timeout this gives etcd's request timeout of 7 seconds. */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(4);

    private final ExtensionHost host;
    private final long timeoutNanos;
    private final CountCache counts = new CountCache();

    /** Separate pools, so that long scans do not delay gets. */
    private final ExecutorService gets = Workers.few("kv-etcd-get");

    private final ExecutorService scans = Workers.few("kv-etcd-scan");
    private volatile boolean isClosed;

    Backend(ExtensionHost host) {
        this.host = host;
        this.timeoutNanos = host.timing().failoverTimeout().plus(COMMIT_TIMEOUT).toNanos();
    }

    @Override
    public long revision() {
        return host.revision();
    }

    @Override
    public <T> T read(Budget budget, Read<T> read) throws IOException {
        return host.read(snapshot -> read.from(new KeySpace(snapshot, budget)));
    }

    /** Returns the threads for work that may block. */
    Executor scans() {
        return scans;
    }

    /**
     * Completes when this replica may serve a read.
     *
     * @param linearizable otherwise the replica need only have the writes that were made through this node
     */
    CompletableFuture<Void> awaitReadable(boolean linearizable) {
        if (revision() == 0) { // either the API is disabled, or this node has not replayed its log yet
            return retrying(host::readBarrier, true).thenRun(this::requireEnabled);
        }
        return retrying(linearizable ? host::readBarrier : host::ownWrites, true);
    }

    private void requireEnabled() {
        if (revision() == 0) {
            throw new EtcdException(
                    Status.Code.FAILED_PRECONDITION,
                    "etcdserver: the etcd API is not enabled in this cluster; run 'kv etcd enable'");
        }
    }

    CompletableFuture<RangeResponse> range(RangeRequest request, Budget budget) {
        Executor threads = request.getRangeEnd().isEmpty() ? gets : scans;
        return read(!request.getSerializable(), threads, budget, keys -> RangeQuery.run(keys, request, counts));
    }

    <T> CompletableFuture<T> read(boolean linearizable, Budget budget, Read<T> read) {
        return read(linearizable, scans, budget, read);
    }

    private <T> CompletableFuture<T> read(boolean linearizable, Executor threads, Budget budget, Read<T> read) {
        return awaitReadable(linearizable)
                .thenApplyAsync(
                        ready -> {
                            try {
                                return read(budget, read);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        threads);
    }

    /** Runs a transaction. One without puts and deletions stays out of the log. */
    CompletableFuture<TxnResponse> txn(TxnRequest request, Budget budget) {
        if (RequestValidator.anyOperation(request, op -> op.hasRequestPut() || op.hasRequestDeleteRange())) {
            return write(Command.newBuilder().setTxn(request), TxnResponse.parser());
        }
        RequestValidator.check(request);
        boolean hasReads = request.getSuccessCount() + request.getFailureCount() > 0;
        boolean linearizable = !hasReads
                || RequestValidator.anyOperation(
                        request, op -> !op.getRequestRange().getSerializable());
        return read(linearizable, budget, keys -> Operations.read(keys, request));
    }

    /** Grants a lease, and chooses a random ID if the request has none. */
    CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request) {
        long id = request.getID() == 0 ? LeaseIds.RANDOM.nextLong(1, Long.MAX_VALUE) : request.getID();
        return write(Command.newBuilder().setGrant(request.toBuilder().setID(id)), LeaseGrantResponse.parser());
    }

    /** IDs are unpredictable, because any user who knows one can attach keys to its lease. */
    private static final class LeaseIds {
        private static final SecureRandom RANDOM = new SecureRandom();
    }

    <R> CompletableFuture<R> write(Command.Builder builder, Parser<R> response) {
        Command command = builder.build();
        RequestValidator.check(command);
        ByteString bytes = command.toByteString();
        boolean addsData = command.hasPut()
                || command.hasGrant()
                || (command.hasTxn() && RequestValidator.anyOperation(command.getTxn(), RequestOp::hasRequestPut));
        Supplier<CompletableFuture<R>> attempt =
                () -> host.propose(bytes, addsData).thenApply(result -> parse(result, response));
        return revision() == 0
                ? awaitReadable(true).thenCompose(enabled -> retrying(attempt, false))
                : retrying(attempt, false);
    }

    private static <R> R parse(ByteString bytes, Parser<R> response) {
        try {
            CommandResult result = CommandResult.parseFrom(bytes);
            if (result.getDeferred()) {
                throw new CompletionException(new RefusedException(Reason.UNAVAILABLE, "the log entry was full"));
            }
            if (result.getErrorCode() != 0) {
                throw new EtcdException(
                        Status.fromCodeValue(result.getErrorCode()).getCode(), result.getErrorText());
            }
            return response.parseFrom(result.getResponse());
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
        }
    }

    /** @param isIdempotent whether an attempt with an unknown outcome may be repeated */
    private <T> CompletableFuture<T> retrying(Supplier<CompletableFuture<T>> attempt, boolean isIdempotent) {
        CompletableFuture<T> result = new CompletableFuture<>();
        run(attempt, isIdempotent, result);
        return result.isDone()
                ? result
                : result.orTimeout(timeoutNanos, TimeUnit.NANOSECONDS)
                        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(failure)));
    }

    private Throwable explain(Throwable failure) {
        return failure instanceof TimeoutException
                ? (host.leader().isEmpty() ? EtcdError.NO_LEADER : EtcdError.TIMEOUT).exception()
                : failure;
    }

    private <T> void run(Supplier<CompletableFuture<T>> attempt, boolean isIdempotent, CompletableFuture<T> result) {
        if (isClosed) {
            result.completeExceptionally(EtcdError.STOPPED.exception());
        }
        if (result.isDone()) {
            return;
        }
        Callbacks.whenDone(attempt.get(), result, (value, failure) -> {
            Throwable cause = failure == null ? null : Failures.unwrap(failure);
            Reason reason = cause instanceof RefusedException refused ? refused.reason() : null;
            if (cause == null) {
                result.complete(value);
            } else if (isIdempotent || reason == Reason.UNAVAILABLE) {
                AFTER_PAUSE.execute(() -> run(attempt, isIdempotent, result));
            } else if (reason == null) {
                result.completeExceptionally(cause);
            } else {
                result.completeExceptionally(
                        (reason == Reason.DISK_FULL ? EtcdError.NO_SPACE : EtcdError.LEADER_FAILED).exception());
            }
        });
    }

    @Override
    public void close() {
        isClosed = true;
        Workers.close(gets);
        Workers.close(scans);
    }
}
