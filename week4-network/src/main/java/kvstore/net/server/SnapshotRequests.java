package kvstore.net.server;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.Entry;
import kvstore.Snapshot;
import kvstore.net.RefusedException;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Request.OperationCase;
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
            requests.stream().filter(SnapshotRequests::isOurs).forEach(request -> answer(request, answer));
            others = requests.stream().filter(request -> !isOurs(request)).toList();
        }
        if (!others.isEmpty()) {
            service.ask(others, answer);
        }
    }

    /** Returns the snapshot for a scan: the client's snapshot with this ID, or a new one for ID 0. */
    CompletableFuture<Snapshot> view(long id) {
        if (id == 0) {
            return service.snapshot(false);
        }
        try {
            return CompletableFuture.completedFuture(snapshots.use(id));
        } catch (RefusedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Whether a scan of the view may resume on another server, as in {@link StoreService#scansMayGoOn}. */
    boolean mayGoOn(long view) {
        return view == 0 && service.scansMayGoOn();
    }

    private static boolean isOurs(Request request) {
        return switch (request.getOperationCase()) {
            case GET -> request.getGet().getSnapshot() != 0;
            case OPEN_SNAPSHOT, RENEW_SNAPSHOT, CLOSE_SNAPSHOT, OPERATION_NOT_SET -> true;
            default -> false;
        };
    }

    private void answer(Request request, Consumer<Reply> answer) {
        if (request.getOperationCase() == OperationCase.OPEN_SNAPSHOT) {
            String group = request.getOpenSnapshot().getGroup();
            Callbacks.whenDone(
                    group.isEmpty()
                            ? service.snapshot(request.getForwarded())
                            : service.snapshotOf(group, request.getForwarded()),
                    (snapshot, failure) -> answer.accept(
                            failure == null
                                    ? Reply.newBuilder()
                                            .setId(request.getId())
                                            .setSnapshot(snapshots.add(snapshot))
                                            .build()
                                    : Failures.reply(request.getId(), Failures.of(failure))));
            return;
        }
        workers.execute(() -> answer.accept(answered(request)));
    }

    private Reply answered(Request request) {
        Reply.Builder reply = Reply.newBuilder().setId(request.getId());
        try {
            switch (request.getOperationCase()) {
                case GET -> reply.setFound(ServedStore.found(find(request.getGet()), 0));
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

    private @Nullable Entry find(Get get) throws IOException {
        return snapshots.use(get.getSnapshot()).find(get.getKey().toByteArray());
    }
}
