package kvstore.etcd.watch;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.etcd.watch.WatchHub.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Serves the watches of one client stream. It sends only while the client is ready, and serves the watches that have
 * events in turn, one page each.
 *
 * <p><b>Threads.</b> Confined to the thread of its {@link Responder}.
 */
public final class WatchStream {
    /** The watch ID of a response that concerns the whole stream, or a watch that was never created. */
    private static final long NO_ID = -1;

    /** Limits the requests and pages of one turn on the network thread, which other connections share. */
    private static final int MAX_STEPS_PER_TURN = 256;

    /** The number of requests that are accepted in a row, and of resumed watches that are read together. */
    private static final int MAX_BATCH = 64;

    /** The Go client compares the whole text, which is Go's rendering of the status. */
    private static final String LOG_IN_AGAIN =
            "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token";

    private final WatchHub hub;
    private final SharedScan scan;
    private final Replica replica;
    private final Executor readers;
    private final Responder<WatchResponse> client;
    private final Map<Long, Watcher> watchers = new HashMap<>();
    private final Map<Watcher, Subscription> subscriptions = new HashMap<>();

    /** The watches that may have events. The hub's thread adds to it. */
    private final Queue<Watcher> due = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final Runnable wakeUp = this::schedule;

    private long nextId;
    private boolean needsRequest = true;
    private boolean isReading;
    private boolean isClosed;

    /** The lowest revision that the response to a pending progress request may have; 0 if none is pending. */
    private long progressWanted;

    /** The watch that has sent part of a revision. Clients join fragments only if no other response is between them. */
    private @Nullable Watcher unfinished;

    /** The requests that wait for {@link #unfinished}. No further request is accepted meanwhile. */
    private final Queue<WatchRequest> deferred = new ArrayDeque<>(1);

    /** @param readers threads that may block on the disk */
    public WatchStream(
            WatchHub hub, SharedScan scan, Replica replica, Executor readers, Responder<WatchResponse> client) {
        this.hub = hub;
        this.scan = scan;
        this.replica = replica;
        this.readers = readers;
        this.client = client;
    }

    public void onRequest(WatchRequest request) {
        if (unfinished != null) {
            deferred.add(request);
            return;
        }
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> {
                Watcher watcher = watchers.get(request.getCancelRequest().getWatchId());
                if (watcher != null) {
                    cancel(watcher, 0, "");
                }
            }
            case PROGRESS_REQUEST -> progressWanted = replica.revision();
            case REQUESTUNION_NOT_SET -> {}
        }
        needsRequest = true;
        schedule();
    }

    private void create(WatchCreateRequest request) {
        ByteString key = request.getKey().isEmpty() ? KeySpan.ALL.key() : request.getKey();
        KeySpan span = new KeySpan(key, request.getRangeEnd());
        long current = replica.revision();
        try {
            client.checkRead(span);
            check(span, request);
            Watcher watcher = new Watcher(idFor(request), span, request, current);
            long start = request.getStartRevision() == 0 ? current + 1 : request.getStartRevision();
            watcher.needsStartCheck = start <= current;
            subscriptions.put(watcher, hub.subscribe(span, start, () -> {
                due.add(watcher);
                schedule();
            }));
            watchers.put(watcher.id, watcher);
            client.send(
                    watcher.response(client.header(current)).setCreated(true).build());
        } catch (EtcdException e) {
            client.send(WatchResponse.newBuilder()
                    .setHeader(client.header(current))
                    .setWatchId(NO_ID)
                    .setCreated(true)
                    .setCanceled(true)
                    .setCancelReason(e.is(EtcdError.INVALID_TOKEN) ? LOG_IN_AGAIN : e.getMessage())
                    .build());
        }
    }

    private void check(KeySpan span, WatchCreateRequest request) {
        if (span.isEmpty()) {
            throw new EtcdException(Status.Code.INVALID_ARGUMENT, "mvcc: watcher range is empty");
        }
        if (request.getStartRevision() < 0) {
            throw EtcdError.COMPACTED.exception();
        }
        if (request.getWatchId() != 0 && watchers.containsKey(request.getWatchId())) {
            throw new EtcdException(
                    Status.Code.INVALID_ARGUMENT, "mvcc: duplicate watch ID provided on the WatchStream");
        }
    }

    private long idFor(WatchCreateRequest request) {
        if (request.getWatchId() != 0) {
            return request.getWatchId();
        }
        while (watchers.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void cancel(Watcher watcher, long compactRevision, String reason) {
        watchers.remove(watcher.id);
        hub.unsubscribe(Objects.requireNonNull(subscriptions.remove(watcher)));
        due.remove(watcher);
        cancelScan(watcher);
        client.send(watcher.response(client.header(replica.revision()))
                .setCanceled(true)
                .setCompactRevision(compactRevision)
                .setCancelReason(reason)
                .build());
        if (watcher.equals(unfinished)) {
            finishRevision();
        }
    }

    private void cancelScan(Watcher watcher) {
        if (watcher.scanRequest != null) {
            scan.cancel(watcher.scanRequest);
        }
    }

    private void finishRevision() {
        unfinished = null;
        while (!deferred.isEmpty()) {
            onRequest(deferred.remove());
        }
    }

    private void schedule() {
        if (!isScheduled.getAndSet(true)) {
            client.execute(() -> {
                isScheduled.set(false);
                pump();
            });
        }
    }

    /** Sends what is due. Call at the start, when the client becomes ready, and every second. */
    public void pump() {
        for (int steps = 0; !isClosed && !isReading && client.isReady(); steps++) {
            client.releaseMemory();
            if (needsRequest && acceptRequest() && steps < MAX_BATCH) {
                continue;
            }
            if (steps == MAX_STEPS_PER_TURN) {
                schedule();
                return;
            }
            Watcher watcher = unfinished == null ? due.poll() : unfinished;
            if (watcher == null) {
                reportProgress();
                return;
            }
            if (!serve(watcher)) {
                return;
            }
        }
    }

    /** Asks for the next request, and returns whether that had already arrived and has been handled. */
    private boolean acceptRequest() {
        needsRequest = false;
        if (progressWanted == 0) {
            client.requestNext();
        } else {
            // Progress is reported first, because a new watch of a future revision would hold it back.
            client.execute(client::requestNext);
        }
        return needsRequest;
    }

    /** Sends or starts to read a watch's next page. Returns false if memory is short. */
    private boolean serve(Watcher watcher) {
        Subscription subscription = subscriptions.get(watcher);
        if (subscription == null) {
            return true;
        }
        // A resumed watch bypasses the cache, which each watch would have to filter by itself.
        long from = hub.next(subscription);
        History.Page page = from <= watcher.createdAt || watcher.locations != null ? null : hub.cached(subscription);
        if (page == null) {
            if (watcher.needsStartCheck || watcher.locations != null || watcher.span.isSingleKey()) {
                fetch(watcher, from);
            } else {
                joinScan(watcher, from);
            }
            return true;
        }
        try {
            client.budget().hold(page.bytes());
            deliver(watcher, page);
            return true;
        } catch (EtcdException e) {
            return failed(watcher, e);
        }
    }

    /** Reads a watch's next page. Watches that were resumed together share the thread handoff and the snapshot. */
    private void fetch(Watcher first, long from) {
        List<Fetch> batch = new ArrayList<>(List.of(new Fetch(first, from)));
        while (first.needsStartCheck && batch.size() < MAX_BATCH && !due.isEmpty() && due.element().needsStartCheck) {
            Watcher next = due.remove();
            Subscription subscription = subscriptions.get(next);
            if (subscription != null) {
                batch.add(new Fetch(next, hub.next(subscription)));
            }
        }
        isReading = true;
        readers.execute(() -> {
            try {
                List<Fetch.Result> results = replica.read(client.budget(), keys -> Fetch.readSome(keys, batch));
                client.execute(() -> afterRead(batch, results));
            } catch (IOException | RuntimeException e) {
                client.execute(() -> client.fail(e));
            }
        });
    }

    /** @param results those of the first watches of the batch; the others stay due */
    private void afterRead(List<Fetch> batch, List<Fetch.Result> results) {
        isReading = false;
        batch.subList(results.size(), batch.size()).forEach(unread -> due.add(unread.watcher()));
        for (int i = 0; i < results.size(); i++) {
            if (subscriptions.containsKey(batch.get(i).watcher()) && !apply(batch.get(i), results.get(i))) {
                return;
            }
        }
        pump();
    }

    /** Returns false if memory is short. */
    private boolean apply(Fetch fetch, Fetch.Result result) {
        Watcher watcher = fetch.watcher();
        watcher.needsStartCheck &= result instanceof Fetch.Failed;
        switch (result) {
            case Fetch.Failed(var cause) -> {
                return failed(watcher, cause);
            }
            case Fetch.Found(var page, var rest) -> {
                watcher.locations = rest;
                deliver(watcher, page);
            }
            case Fetch.Compacted(long revision) -> cancel(watcher, revision, "");
            case Fetch.NeedsScan _ -> joinScan(watcher, fetch.from());
        }
        return true;
    }

    /** The stream serves its other watches until the result arrives. */
    private void joinScan(Watcher watcher, long from) {
        watcher.scanRequest = new SharedScan.Request(
                watcher.span,
                from,
                found -> client.execute(() -> {
                    watcher.scanRequest = null;
                    watcher.locations = found;
                    due.add(watcher);
                    schedule();
                }));
        scan.submit(watcher.scanRequest);
    }

    private boolean failed(Watcher watcher, EtcdException failure) {
        client.releaseMemory();
        if (failure.is(EtcdError.TOO_MANY_REQUESTS)) {
            isReading = true; // keeps pump from releasing the grant before this watch has used it
            client.awaitMemory(() -> {
                isReading = false;
                if (serve(watcher)) {
                    pump();
                }
            });
            return false;
        }
        // The events can never fit. A compaction revision makes the client list again, instead of retrying forever.
        long next = hub.next(Objects.requireNonNull(subscriptions.get(watcher)));
        cancel(watcher, Math.max(next + 1, replica.revision()), String.valueOf(failure.getMessage()));
        return true;
    }

    private void deliver(Watcher watcher, History.Page page) {
        if (!isAuthorized(watcher)) {
            return;
        }
        long revision = page.isSplit() ? page.through() + 1 : page.through();
        for (WatchResponse response : watcher.responses(page, client.header(revision))) {
            watcher.isIdle = false;
            client.send(response);
        }
        Subscription subscription = Objects.requireNonNull(subscriptions.get(watcher));
        watcher.resumeIndex = page.resumeIndex();
        if (page.isSplit()) {
            hub.deliveredPart(subscription, page.through());
            unfinished = watcher;
            return;
        }
        if (hub.delivered(subscription, page.through())) {
            due.add(watcher);
        } else {
            watcher.locations = null; // the hub may move the subscription beyond them
        }
        finishRevision();
    }

    /** Cancels the watch if its caller's permission has been revoked. */
    private boolean isAuthorized(Watcher watcher) {
        try {
            client.checkRead(watcher.span);
            return true;
        } catch (EtcdException e) {
            cancel(watcher, 0, String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** A client resumes all its watches after the reported revision, so all of them must have reached it. */
    private void reportProgress() {
        if (progressWanted == 0) {
            return;
        }
        OptionalLong reached = watchers.isEmpty()
                ? OptionalLong.of(replica.revision())
                : hub.progress(subscriptions.values(), progressWanted, wakeUp);
        if (reached.isPresent()) {
            progressWanted = 0;
            client.send(WatchResponse.newBuilder()
                    .setHeader(client.header(reached.getAsLong()))
                    .setWatchId(NO_ID)
                    .build());
        }
    }

    /** Sends a progress notification to each idle watch that wants them. Call every few seconds. */
    public void notifyIdleWatches() {
        if (unfinished != null) {
            return;
        }
        for (Watcher watcher : List.copyOf(watchers.values())) {
            if (client.isReady() && isAuthorized(watcher) && watcher.wantsProgress && watcher.isIdle) {
                hub.progress(List.of(Objects.requireNonNull(subscriptions.get(watcher))), 0, wakeUp)
                        .ifPresent(revision -> client.send(
                                watcher.response(client.header(revision)).build()));
            }
            watcher.isIdle = true;
        }
    }

    public void close() {
        isClosed = true;
        hub.forget(wakeUp);
        subscriptions.values().forEach(hub::unsubscribe);
        watchers.values().forEach(this::cancelScan);
        subscriptions.clear();
        watchers.clear();
    }
}
