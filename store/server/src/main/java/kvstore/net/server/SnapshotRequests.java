package kvstore.net.server;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.Entry;
import kvstore.Snapshot;
import kvstore.net.RefusedException;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Ranges;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.OpenSnapshot;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.ScanRequest;
import org.jspecify.annotations.Nullable;

/** Handles snapshot requests in the server, and delegates all other requests to the service. */
final class SnapshotRequests {
    private final StoreService service;
    private final OpenSnapshots snapshots;
    private final Executor workers;

    /** @param workers threads that may block on disk I/O */
    SnapshotRequests(StoreService service, OpenSnapshots snapshots, Executor workers) {
        this.service = service;
        this.snapshots = snapshots;
        this.workers = workers;
    }

    /** Like {@link StoreService#ask}, for requests of all kinds. */
    void ask(List<Request> requests, Consumer<Reply> answer) {
        List<Request> others = requests;
        if (requests.stream().anyMatch(SnapshotRequests::isOurs)) {
            answer(requests.stream().filter(SnapshotRequests::isOurs).toList(), answer);
            others = requests.stream().filter(request -> !isOurs(request)).toList();
        }
        if (!others.isEmpty()) {
            service.ask(others, answer);
        }
    }

    /** Returns the snapshot for a scan: the client's snapshot that the request names, or else a new one. */
    CompletableFuture<Snapshot> view(ScanRequest scan) {
        try {
            return scan.getSnapshot() == 0
                    ? service.scanSnapshot(Ranges.of(scan.getRange()))
                    : CompletableFuture.completedFuture(snapshots.use(scan.getSnapshot()));
        } catch (RefusedException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    OpenSnapshots snapshots() {
        return snapshots;
    }

    /** Whether a scan of the view may resume on another server, as in {@link StoreService#isSharded}. */
    boolean mayGoOn(long view) {
        return view == 0 && service.isSharded();
    }

    private static boolean isOurs(Request request) {
        return switch (request.getOperationCase()) {
            case GET -> request.getGet().getSnapshot() != 0;
            case OPEN_SNAPSHOT, RENEW_SNAPSHOT, CLOSE_SNAPSHOT, OPERATION_NOT_SET -> true;
            default -> false;
        };
    }

    /** Hands the requests that may block on the disk to a worker together, because transactions send many. */
    private void answer(List<Request> requests, Consumer<Reply> answer) {
        List<Request> blocking = new ArrayList<>(requests.size());
        for (Request request : requests) {
            if (request.hasOpenSnapshot()) {
                open(request, answer);
            } else if (!request.hasGet() || !forwardGet(request, answer)) {
                blocking.add(request);
            }
        }
        if (!blocking.isEmpty()) {
            workers.execute(() -> blocking.forEach(request -> answer.accept(answered(request))));
        }
    }

    private void open(Request request, Consumer<Reply> answer) {
        Callbacks.whenDone(
                open(request.getOpenSnapshot(), request.getForwarded()),
                (snapshot, failure) -> answer.accept(
                        failure == null
                                ? Reply.newBuilder()
                                        .setId(request.getId())
                                        .setSnapshot(snapshots.add(snapshot))
                                        .build()
                                : Failures.reply(request.getId(), Failures.of(failure))));
    }

    /** Answers a get without a worker if another server has the key, or if the get is rejected. Returns whether so. */
    private boolean forwardGet(Request request, Consumer<Reply> answer) {
        CompletableFuture<@Nullable Entry> found;
        try {
            Get get = request.getGet();
            if (get.getMaxStalenessMillis() != 0) {
                throw new IllegalArgumentException("a snapshot ages, so its reads have no staleness bound; omit it:"
                        + " maxStalenessMillis=" + Long.toUnsignedString(get.getMaxStalenessMillis()));
            }
            found = VersionedSnapshot.findRemote(
                    snapshots.use(get.getSnapshot()), get.getKey().toByteArray());
        } catch (IOException | RuntimeException e) {
            found = CompletableFuture.failedFuture(e);
        }
        if (found == null) {
            return false;
        }
        Callbacks.whenDone(
                found,
                (entry, failure) -> answer.accept(
                        failure == null
                                ? Reply.newBuilder()
                                        .setId(request.getId())
                                        .setFound(found(request.getGet(), entry))
                                        .build()
                                : Failures.reply(request.getId(), Failures.ofRead(failure))));
        return true;
    }

    private CompletableFuture<Snapshot> open(OpenSnapshot open, boolean forwarded) {
        if (!open.getGroup().isEmpty()) {
            return service.snapshotOf(open.getGroup(), forwarded);
        }
        return open.getForTransaction() ? service.transactionSnapshot() : service.snapshot(forwarded);
    }

    private Reply answered(Request request) {
        Reply.Builder reply = Reply.newBuilder().setId(request.getId());
        try {
            switch (request.getOperationCase()) {
                case GET -> reply.setFound(found(request.getGet(), find(request.getGet())));
                case RENEW_SNAPSHOT ->
                    reply.setSnapshot(snapshots.renew(request.getRenewSnapshot().getSnapshot()));
                case CLOSE_SNAPSHOT ->
                    snapshots.close(request.getCloseSnapshot().getSnapshot());
                default ->
                    throw new RefusedException(
                            Reason.UNSUPPORTED, "this server does not know the request; it is older than its client");
            }
            return reply.build();
        } catch (IOException | RuntimeException | Error e) {
            return Failures.reply(request.getId(), Failures.ofRead(e));
        }
    }

    private static Found found(Get get, @Nullable Entry entry) {
        Found found = ServedStore.found(entry, 0);
        return get.getWithoutValue() ? StoreService.withoutValue(found) : found;
    }

    private @Nullable Entry find(Get get) throws IOException {
        try {
            return snapshots.use(get.getSnapshot()).find(get.getKey().toByteArray());
        } catch (IllegalStateException e) {
            snapshots.use(get.getSnapshot()); // names the cause if the snapshot was evicted during the read
            throw e;
        }
    }
}
