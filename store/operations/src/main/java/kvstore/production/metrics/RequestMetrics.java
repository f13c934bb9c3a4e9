package kvstore.production.metrics;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Caller;
import kvstore.net.Durations;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;

/**
 * Latency histograms and failure counters for client requests.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RequestMetrics {
    private final Map<String, OfProtocol> protocols = new ConcurrentHashMap<>();
    private final Map<Reason, LongAdder> failures = new EnumMap<>(Reason.class);
    private final LongAdder committed = new LongAdder();
    private final LongAdder conflicts = new LongAdder();

    /**
     * The latency histograms of one protocol.
     *
     * @param other all other requests, including failed ones
     */
    public record OfProtocol(Durations gets, Durations writes, Durations scans, Durations other) {}

    /** Initializes every failure counter to zero: Prometheus sees no increase in a counter that first appears at 1. */
    public RequestMetrics() {
        EnumSet.complementOf(EnumSet.of(Reason.UNRECOGNIZED)).forEach(reason -> failures.put(reason, new LongAdder()));
    }

    /** Wraps a service so that its requests are measured. */
    public StoreService around(StoreService service, String protocol) {
        return new Measured(service, of(protocol));
    }

    /** Returns the latency histograms of a protocol. */
    public OfProtocol of(String protocol) {
        return protocols.computeIfAbsent(
                protocol, first -> new OfProtocol(new Durations(), new Durations(), new Durations(), new Durations()));
    }

    Map<String, OfProtocol> protocols() {
        return protocols;
    }

    Map<Reason, LongAdder> failures() {
        return failures;
    }

    /** Returns the numbers of validated transactions, by outcome. */
    Map<String, LongAdder> transactions() {
        return Map.of("committed", committed, "conflict", conflicts);
    }

    /** Returns the IDs of the requests that commit a transaction. Allocates nothing if there are none. */
    private static Set<Long> commitIds(List<Request> requests) {
        Set<Long> ids = Set.of();
        for (Request request : requests) {
            if (ReadConditions.isCommit(request.getWrite())) {
                ids = ids.isEmpty() ? new HashSet<>() : ids;
                ids.add(request.getId());
            }
        }
        return ids;
    }

    private void count(Failure failure) {
        countFailure(failure.getReason());
    }

    public void countFailure(Reason reason) {
        Objects.requireNonNull(failures.getOrDefault(reason, failures.get(Reason.FAILED)))
                .increment();
    }

    private final class Measured implements StoreService {
        private final StoreService service;
        private final OfProtocol stats;

        Measured(StoreService service, OfProtocol stats) {
            this.service = service;
            this.stats = stats;
        }

        /** Does not measure forwarded requests, which the forwarding node has already counted. */
        @Override
        public StoreService as(Caller caller) {
            return caller.isNode() ? service.as(caller) : new Measured(service.as(caller), stats);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            service.ask(requests, measuring(requests, answer));
        }

        @Override
        public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
            service.getAtomically(gets, workers, measuring(gets, answer));
        }

        private Consumer<Reply> measuring(List<Request> requests, Consumer<Reply> answer) {
            long begun = System.nanoTime();
            Set<Long> commits = commitIds(requests);
            return reply -> {
                switch (reply.getResultCase()) {
                    case FOUND -> stats.gets.addSince(begun);
                    case WRITTEN -> {
                        for (int i = 0; i <= reply.getSuccessorVersionsCount(); i++) {
                            stats.writes.addSince(begun);
                        }
                    }
                    default -> stats.other.addSince(begun);
                }
                if (reply.hasFailure()) {
                    count(reply.getFailure());
                } else if (!commits.isEmpty() && commits.contains(reply.getId())) {
                    (reply.getWritten().getRefusedCondition() == 0 ? committed : conflicts).increment();
                }
                answer.accept(reply);
            };
        }

        /** Measures a scan only until its snapshot is open; the remaining time depends on the client. */
        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return measure(() -> service.snapshot(forwarded), stats.scans);
        }

        @Override
        public CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
            return measure(() -> service.scanSnapshot(range), stats.scans);
        }

        @Override
        public CompletableFuture<Snapshot> transactionSnapshot() {
            return measure(service::transactionSnapshot, stats.other);
        }

        @Override
        public CompletableFuture<Boolean> clear() {
            return measure(service::clear, stats.other);
        }

        private <T> CompletableFuture<T> measure(Supplier<CompletableFuture<T>> call, Durations succeeded) {
            long begun = System.nanoTime();
            return call.get().whenComplete((_, failure) -> {
                (failure == null ? succeeded : stats.other).addSince(begun);
                if (failure != null) {
                    count(Failures.of(failure));
                }
            });
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return service.hello(request);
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
        public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
            return service.watch(request, client);
        }
    }
}
