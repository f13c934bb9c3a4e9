package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.grpc.Status;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.CorruptionException;
import kvstore.ReadSet.Read;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.cluster.requests.InlineReads;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.state.Settings;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.CountCache;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.Leases;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.mvcc.Operations;
import kvstore.etcd.mvcc.RangeQuery;
import kvstore.etcd.mvcc.RequestLimits;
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
import kvstore.net.link.Failures;
import kvstore.net.link.Workers;
import kvstore.net.store.LatencyAverage;
import kvstore.net.v1.Failure.Reason;

/**
 * Runs requests on the cluster. Writes go through the Raft log; reads wait for a barrier and then use the local replica.
 *
 * <p>Thread-safe. Futures complete on threads that must not be blocked.
 */
final class Backend implements Replica, Closeable {
    /** With the default failover timeout this gives etcd's request timeout of 7 seconds. */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(4);

    private static final long RECHECK_LEADER_MILLIS = 500;

    private final ExtensionHost host;
    private final BooleanSupplier hasCaughtUp;
    private final long failoverNanos;
    private final Retries retries;
    private final ServedRevision revision;
    private final CountCache counts = new CountCache();

    /** When a write through this node was last acknowledged. */
    private volatile long acknowledgedNanos = System.nanoTime();

    /** Reads of one key. The three pools are separate, so that neither long scans nor large responses delay them. */
    private final ExecutorService gets = Workers.few("kv-etcd-get");

    /** Reads of ranges, and other work that may block. */
    private final ExecutorService scans = Workers.few("kv-etcd-scan");

    /** Work on responses that are known to be large. */
    private final ExecutorService bulk = Workers.few("kv-etcd-bulk");

    private final InlineReads latestGets = new InlineReads(new LatencyAverage(), gets);

    /** @param hasCaughtUp whether this replica has every write that was committed before the node started */
    Backend(ExtensionHost host, BooleanSupplier hasCaughtUp) {
        this.host = host;
        this.hasCaughtUp = hasCaughtUp;
        this.failoverNanos = host.timing().failoverTimeout().toNanos();
        this.retries = new Retries(
                host.timing().failoverTimeout().plus(COMMIT_TIMEOUT),
                () -> host.leader().isPresent());
        this.revision = new ServedRevision(host::revision);
    }

    @Override
    public long revision() {
        return revision.get();
    }

    /** Reads the local replica on the calling thread, without a barrier. */
    @Override
    public <T> T read(Budget budget, Read<T> read) throws IOException {
        return host.read(snapshot -> {
            MvccKeys keys = new MvccKeys(snapshot, budget);
            revision.advanceTo(keys);
            return read.from(keys);
        });
    }

    /** Returns the threads for work that may block. */
    Executor scans() {
        return scans;
    }

    /** Returns the threads for work on responses that are known to be large. */
    Executor bulk() {
        return bulk;
    }

    /**
     * Completes when this replica may serve a read.
     *
     * @param linearizable otherwise the replica need only have the writes that were made through this node, or
     *     before it started
     */
    CompletableFuture<Void> awaitReadable(boolean linearizable) {
        if (revision() == 0) { // either the API is disabled, or this node has not replayed its log yet
            return retries.read(host::readBarrier).thenRun(this::requireEnabled);
        }
        return retries.read(linearizable || !hasCaughtUp.getAsBoolean() ? host::readBarrier : this::ownWrites);
    }

    /**
     * A follower acknowledges a write before it applies it, and cannot apply it without a leader. Once a failover is
     * overdue, serializable reads get the older state instead of an error.
     */
    private CompletableFuture<Void> ownWrites() {
        boolean isOverdue = System.nanoTime() - acknowledgedNanos > failoverNanos;
        return isOverdue && host.leader().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : host.ownWrites().orTimeout(RECHECK_LEADER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Completes when this replica, which starts from its last flush, is at least as recent as before the restart. */
    CompletableFuture<Void> awaitCaughtUp() {
        return hasCaughtUp.getAsBoolean() ? CompletableFuture.completedFuture(null) : retries.read(host::readBarrier);
    }

    private void requireEnabled() {
        if (host.isRestoring()) {
            throw new CompletionException(RestoreApplier.unavailable());
        }
        if (revision() == 0) {
            throw new EtcdException(
                    Status.Code.FAILED_PRECONDITION,
                    "etcdserver: the etcd API is not enabled in this cluster; run 'kv etcd enable'");
        }
    }

    CompletableFuture<RangeResponse> range(RangeRequest request, Budget budget) {
        return range(request, request.getRangeEnd().isEmpty() ? gets : scans, budget);
    }

    /** Serves a {@code Range} call. A get of the latest revision reads few records, so it may use the call's thread. */
    CompletableFuture<RangeResponse> range(RangeRequest request, Call<?> call) {
        return request.getRangeEnd().isEmpty() && request.getRevision() <= 0
                ? range(request, latestGets.preferring(call.networkThread()), call.budget())
                : range(request, call.budget());
    }

    private CompletableFuture<RangeResponse> range(RangeRequest request, Executor threads, Budget budget) {
        return readAcrossRepair(
                !request.getSerializable(), threads, budget, keys -> RangeQuery.run(keys, request, counts));
    }

    /** Reads on a thread of {@link #scans()}, once {@link #awaitReadable} allows it. */
    <T> CompletableFuture<T> readAfterBarrier(boolean linearizable, Budget budget, Read<T> read) {
        return readAcrossRepair(linearizable, scans, budget, read);
    }

    /** A read that meets corruption waits for the repair, because many etcd clients do not retry. */
    private <T> CompletableFuture<T> readAcrossRepair(
            boolean linearizable, Executor threads, Budget budget, Read<T> read) {
        return attemptRead(linearizable, threads, budget, read)
                .exceptionallyCompose(failure -> Failures.unwrap(failure) instanceof RefusedException refused
                                && refused.getCause() instanceof CorruptionException
                        ? retries.read(host::requireIntact)
                                .thenCompose(repaired -> attemptRead(linearizable, threads, budget, read))
                        : CompletableFuture.failedFuture(failure));
    }

    private <T> CompletableFuture<T> attemptRead(boolean linearizable, Executor threads, Budget budget, Read<T> read) {
        Supplier<T> task = () -> {
            try {
                return read(budget, read);
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        };
        CompletableFuture<Void> readable = awaitReadable(linearizable);
        return budget instanceof ResponseMemory memory
                ? readable.thenComposeAsync(ready -> memory.runOrQueue(task, bulk), threads)
                : readable.thenApplyAsync(ready -> task.get(), threads);
    }

    /** Runs a transaction. One without puts and deletions stays out of the log. */
    CompletableFuture<TxnResponse> txn(TxnRequest request, Call<?> call) {
        if (RequestValidator.mayWrite(request)) {
            return write(Command.newBuilder().setTxn(request), TxnResponse.parser(), call);
        }
        RequestValidator.check(request, limits());
        boolean hasReads = request.getSuccessCount() + request.getFailureCount() > 0;
        boolean linearizable = !hasReads
                || RequestValidator.anyOperation(
                        request, op -> !op.getRequestRange().getSerializable());
        return readAfterBarrier(linearizable, call.budget(), keys -> Operations.read(keys, request));
    }

    /** Grants a lease, and chooses a random ID if the request has none. */
    CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request, Call<?> call) {
        long id = request.getID() == 0 ? LeaseIds.RANDOM.nextLong(1, Long.MAX_VALUE) : request.getID();
        return write(Command.newBuilder().setGrant(request.toBuilder().setID(id)), LeaseGrantResponse.parser(), call);
    }

    /** IDs are unpredictable, because any user who knows one can use its lease while that has no keys. */
    private static final class LeaseIds {
        private static final SecureRandom RANDOM = new SecureRandom();
    }

    /**
     * Runs a client's write, unless its call ends before it is proposed.
     *
     * <p>The right to use a lease is checked when the command is applied. A key space that was created before
     * release 0.3.0 (format 4 in {@code docs/formats/cluster.md}) skips that check, so a read performs it until the
     * leader has upgraded the format.
     */
    <R> CompletableFuture<R> write(Command.Builder builder, Parser<R> response, Call<?> call) {
        Command command = builder.build();
        RequestValidator.check(command, limits());
        Set<Long> leases = Leases.usedBy(command);
        if (leases.isEmpty() || call.permissions().writesAllKeys()) {
            return propose(command, response, call.ended()::isDone);
        }
        List<ByteString> writable = call.permissions().rights().writes();
        if (Settings.hasUpgradedExtension(host.settings())) {
            return propose(
                    call.permissions().restrict(command.toBuilder(), true).build(), response, call.ended()::isDone);
        }
        return readAcrossRepair(
                        true, gets, Budget.UNLIMITED, keys -> new Leases(keys).haveOnlyKeysUnder(leases, writable))
                .thenCompose(isAllowed -> {
                    Permissions.require(isAllowed);
                    return propose(command, response, call.ended()::isDone);
                });
    }

    /** A node that is catching up may have outdated settings, so it leaves the exact check to the apply step. */
    private RequestLimits limits() {
        return hasCaughtUp.getAsBoolean() ? RequestLimits.in(host.settings()) : RequestLimits.HIGHEST;
    }

    /** Runs a write on the server's own behalf. */
    <R> CompletableFuture<R> writeAsServer(Command.Builder command, Parser<R> response) {
        return propose(command.build(), response, () -> false);
    }

    private <R> CompletableFuture<R> propose(Command command, Parser<R> response, BooleanSupplier isCanceled) {
        ByteString bytes = command.toByteString();
        boolean addsData = command.hasPut()
                || command.hasGrant()
                || (command.hasTxn() && RequestValidator.anyOperation(command.getTxn(), RequestOp::hasRequestPut));
        Retries.Attempt<Applied<R>> once =
                isAbandoned -> host.propose(bytes, addsData, isAbandoned).thenApply(result -> {
                    acknowledgedNanos = System.nanoTime();
                    return parse(result, response);
                });
        Retries.Attempt<Applied<R>> attempt = command.hasKeepAlive() ? Retries.repeatable(once, host::term) : once;
        CompletableFuture<Applied<R>> applied = revision() == 0
                ? awaitReadable(true).thenCompose(enabled -> retries.write(attempt, isCanceled))
                : retries.write(attempt, isCanceled);
        return applied.thenCompose(result -> retries.await(() -> revision() >= result.pendingRevision, isCanceled)
                .thenApply(published -> result.response));
    }

    /** @param pendingRevision the revision of a large deletion, which readers see only later; otherwise 0 */
    private record Applied<R>(R response, long pendingRevision) {}

    private static <R> Applied<R> parse(ByteString bytes, Parser<R> response) {
        try {
            CommandResult result = CommandResult.parseFrom(bytes);
            if (result.getDeferred()) {
                throw new CompletionException(new RefusedException(Reason.UNAVAILABLE, "the log entry was full"));
            }
            if (result.getErrorCode() != 0) {
                throw new EtcdException(
                        Status.fromCodeValue(result.getErrorCode()).getCode(), result.getErrorText());
            }
            return new Applied<>(response.parseFrom(result.getResponse()), result.getPendingRevision());
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public void close() {
        retries.close();
        Workers.close(gets);
        Workers.close(scans);
        Workers.close(bulk);
    }
}
