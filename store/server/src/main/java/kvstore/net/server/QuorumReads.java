package kvstore.net.server;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kvstore.Snapshot;
import kvstore.base.MemoryPlan;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A service decorator that returns a read's result only after enough standbys have confirmed that this server is still
 * their leader. Without this check, a partitioned leader would keep serving stale data.
 *
 * <p>A value occupies memory while it waits for the confirmation. If it does not fit, it is dropped, and read again once
 * it does.
 */
public final class QuorumReads implements StoreService {
    private static final int TIMEOUT_SECONDS = 5;
    private static final String NO_QUORUM =
            "too few standbys answer, so this server may have been replaced; ask again later, or ask the new leader";

    private final StoreService service;
    private final Supplier<CompletableFuture<@Nullable Void>> confirmLeadership;

    /** For unconfirmed values. The budget is separate, because a caller may hold work memory while it waits for them. */
    private final Leases waitingValues;

    /** @param confirmLeadership completes once enough standbys have confirmed this server's leadership */
    public QuorumReads(StoreService service, Supplier<CompletableFuture<@Nullable Void>> confirmLeadership) {
        this(service, confirmLeadership, new Leases(new MemoryBudget(MemoryPlan.OF_PROCESS.quorumReadBytes())));
    }

    public QuorumReads(
            StoreService service, Supplier<CompletableFuture<@Nullable Void>> confirmLeadership, Leases waitingValues) {
        this.waitingValues = waitingValues;
        this.service = service;
        this.confirmLeadership = confirmLeadership;
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return service.hello(request);
    }

    @Override
    public StoreService asShard() {
        return new QuorumReads(service.asShard(), confirmLeadership, waitingValues);
    }

    @Override
    public CompletableFuture<Boolean> clear() {
        return service.clear();
    }

    /** Rejects watches, because a watch on a replaced leader would silently stop receiving events. */
    @Override
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        client.fail(Failures.of(
                Reason.UNSUPPORTED,
                "with --quorum-reads a server does not support watches; start it without, or use a cluster"));
        return WatchReceiver.NOTHING;
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        Set<Long> reads = requests.stream()
                .filter(QuorumReads::onlyReads)
                .map(Request::getId)
                .collect(Collectors.toSet());
        service.ask(requests, reply -> {
            // A failed condition is a read too: it writes nothing that the standbys would confirm.
            if (reads.contains(reply.getId()) || reply.getWritten().getRefusedCondition() > 0) {
                holdUntilConfirmed(reply, requests, answer);
            } else {
                answer.accept(reply);
            }
        });
    }

    private void holdUntilConfirmed(Reply reply, List<Request> requests, Consumer<Reply> answer) {
        Lease lease = waitingValues.forWork();
        DroppedReply dropped = lease.tryHold(reply.getSerializedSize()) ? null : drop(reply, requests);
        if (dropped == null) {
            answerOnceConfirmed(reply, lease, answer);
        } else {
            readAgainWhenItFits(dropped, lease, answer);
        }
    }

    private static @Nullable DroppedReply drop(Reply reply, List<Request> requests) {
        return requests.stream()
                .filter(request -> request.getId() == reply.getId())
                .findFirst()
                .map(request -> DroppedReply.of(request, reply))
                .orElse(null);
    }

    private void answerOnceConfirmed(Reply reply, Lease lease, Consumer<Reply> answer) {
        Callbacks.whenDone(confirmed(), (nothing, failure) -> {
            try (lease) {
                answer.accept(failure == null ? reply : refused(reply.getId()));
            }
        });
    }

    /** Queues only while the standbys answer. Otherwise each read would wait for the timeouts of those before it. */
    private void readAgainWhenItFits(DroppedReply dropped, Lease lease, Consumer<Reply> answer) {
        Runnable read = () -> service.ask(
                List.of(dropped.get()), reply -> answerOnceConfirmed(dropped.restore(reply), lease, answer));
        Callbacks.whenDone(confirmed(), (nothing, failure) -> {
            if (failure == null) {
                lease.await(dropped.bytes(), () -> Thread.startVirtualThread(read));
            } else {
                answer.accept(refused(dropped.get().getId()));
            }
        });
    }

    private static boolean onlyReads(Request request) {
        return request.hasGet()
                || (request.getWrite().getConditionsCount() > 0
                        && request.getWrite().getChangesCount() == 0);
    }

    private CompletableFuture<@Nullable Void> confirmed() {
        return confirmLeadership.get().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static Reply refused(long id) {
        return Reply.newBuilder()
                .setId(id)
                .setFailure(Failure.newBuilder().setReason(Reason.UNAVAILABLE).setMessage(NO_QUORUM))
                .build();
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        if (forwarded) {
            return service.snapshot(true); // used for a standby's initial copy
        }
        return service.snapshot(false)
                .thenCompose(snapshot -> confirmed().handle((nothing, failure) -> {
                    if (failure == null) {
                        return snapshot;
                    }
                    RefusedException refused = new RefusedException(Reason.UNAVAILABLE, NO_QUORUM);
                    try (snapshot) {
                        throw new CompletionException(refused);
                    } catch (IOException e) {
                        refused.addSuppressed(e);
                        throw new CompletionException(refused);
                    }
                }));
    }
}
