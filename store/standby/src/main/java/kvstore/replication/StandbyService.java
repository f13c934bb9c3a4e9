package kvstore.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.Snapshot;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Figure;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;

/**
 * Serves bounded-staleness reads from a standby. Each response includes an upper bound on its staleness, and a read is
 * rejected if that bound exceeds the client's limit. Writes are rejected.
 */
public final class StandbyService implements StoreService {
    /** The engine name that a standby reports to clients. */
    public static final String ENGINE = "standby";

    /** Excludes versions and watches, which only the leader provides. Transactions can only read. */
    private static final List<String> FEATURES = List.of("ttl", "deadline", "stale", ReadConditions.FEATURE);

    private static final String UNFINISHED = "this standby is still being copied; ask again later";

    private final StoreService copy;
    private final String leader;
    private final Supplier<Progress> progress;

    /** @param copy the service that reads from the standby's store */
    public StandbyService(StoreService copy, String leader, Supplier<Progress> progress) {
        this.copy = copy;
        this.leader = leader;
        this.progress = progress;
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return copy.hello(request)
                .thenApply(reply -> reply.toBuilder()
                        .setEngine(ENGINE)
                        .clearStore()
                        .clearPromotions()
                        .clearFeatures()
                        .addAllFeatures(FEATURES)
                        .build());
    }

    @Override
    public StoreService asShard() {
        return new StandbyService(copy.asShard(), leader, progress);
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        Progress now = progress.get();
        long staleMillis = now.lag().map(Duration::toMillis).orElse(Long.MAX_VALUE);
        List<Request> reads = new ArrayList<>();
        for (Request request : requests) {
            Reply refusal = refusal(request, now, staleMillis);
            if (refusal == null) {
                reads.add(request);
            } else {
                answer.accept(refusal);
            }
        }
        if (!reads.isEmpty()) {
            copy.ask(reads, reply -> answer.accept(marked(reply, staleMillis, now)));
        }
    }

    private @Nullable Reply refusal(Request request, Progress now, long staleMillis) {
        if (request.hasWrite()) {
            return refuse(
                    request,
                    Reason.UNSUPPORTED,
                    "this is a standby of " + leader
                            + ", and only follows; write there, or make it a store of its own with kv promote");
        }
        if (now.phase() != Progress.Phase.FOLLOWING) {
            return refuse(request, Reason.UNAVAILABLE, UNFINISHED);
        }
        long accepted = request.getGet().getMaxStalenessMillis();
        if (accepted > 0 && accepted < staleMillis) {
            return refuse(
                    request,
                    Reason.UNAVAILABLE,
                    "this standby may be older than that; ask " + leader + " instead, or accept more");
        }
        return null;
    }

    private static Reply refuse(Request request, Reason reason, String message) {
        return Reply.newBuilder()
                .setId(request.getId())
                .setFailure(Failure.newBuilder().setReason(reason).setMessage(message))
                .build();
    }

    private static Reply marked(Reply reply, long staleMillis, Progress now) {
        if (reply.hasFound()) {
            return reply.toBuilder()
                    .setFound(reply.getFound().toBuilder()
                            .clearVersion()
                            .clearStamp()
                            .setStalenessMillis(Math.max(1, staleMillis)))
                    .build();
        }
        if (reply.hasFigures()) {
            return reply.toBuilder()
                    .setFigures(reply.getFigures().toBuilder()
                            .addFigures(stat("lag_bytes", now.lagBytes(), "bytes"))
                            .addFigures(stat("lag", staleMillis, "ms")))
                    .build();
        }
        return reply;
    }

    private static Figure stat(String name, long value, String unit) {
        return Figure.newBuilder().setName(name).setValue(value).setUnit(unit).build();
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return progress.get().phase() == Progress.Phase.FOLLOWING
                ? copy.snapshot(forwarded)
                : CompletableFuture.failedFuture(new RefusedException(Reason.UNAVAILABLE, UNFINISHED));
    }
}
