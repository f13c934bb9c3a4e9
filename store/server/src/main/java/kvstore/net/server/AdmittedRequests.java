package kvstore.net.server;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import kvstore.net.link.Failures;
import kvstore.net.link.WriteLimits;
import kvstore.net.memory.Lease;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/**
 * Passes the requests of one gRPC call to the service, in order, as the memory budget admits them. Flushes and
 * compactions bypass the queue, so they can overtake earlier writes.
 *
 * <p>A write waits for the memory of its copies. The size of a reply is unknown until its request has run, so a value that
 * does not fit becomes a {@link DroppedReply}, which waits for that size. Each reply that is delivered has been charged to
 * the {@link StreamMemory}, and the receiver releases it.
 *
 * <p><b>Threads.</b> Confined to the connection's event loop. Replies are delivered on any thread.
 */
final class AdmittedRequests {
    private final SnapshotRequests service;
    private final StreamMemory memory;
    private final Consumer<Reply> answer;

    /** The first batch waits for the budget, and the others for the first. */
    private final Queue<Batch> queue = new ArrayDeque<>();

    private final Queue<DroppedReply> dropped = new ArrayDeque<>();
    private boolean isRetrying;
    private boolean isClosed;

    AdmittedRequests(SnapshotRequests service, StreamMemory memory, Consumer<Reply> answer) {
        this.service = service;
        this.memory = memory;
        this.answer = answer;
    }

    static long bytes(List<Request> requests) {
        long bytes = 0;
        for (Request request : requests) {
            bytes += request.getSerializedSize();
        }
        return bytes;
    }

    private static long workBytes(Request request) {
        Write write = request.getWrite();
        return request.hasWrite()
                ? WriteLimits.memory(request.getSerializedSize(), write.getChangesCount() + write.getConditionsCount())
                : 0;
    }

    void ask(List<Request> requests) {
        List<Request> admitted = new ArrayList<>(requests.size());
        long workBytes = 0;
        for (Request request : requests) {
            long bytes = workBytes(request);
            if (bytes > memory.budget().limit() && !memory.isNode()) {
                memory.answered(request.getSerializedSize());
                refuse(request, bytes);
            } else if (request.hasCompact() || request.hasFlush()) { // may take minutes, so it must keep no batch alive
                memory.answered(request.getSerializedSize());
                service.ask(List.of(request), this::deliver);
            } else {
                admitted.add(request);
                workBytes += bytes;
            }
        }
        if (!admitted.isEmpty()) {
            enqueue(new Batch(admitted, workBytes, Map.of()));
        }
    }

    private void refuse(Request request, long bytes) {
        deliver(Failures.reply(
                request.getId(),
                Failures.of(
                        Reason.INVALID,
                        MemoryBudget.refusal(bytes, memory.budget().limit()))));
    }

    /** Charges a reply even beyond the budget, and passes it on. */
    void deliver(Reply reply) {
        memory.addReply(reply.getSerializedSize());
        answer.accept(reply);
    }

    private void enqueue(Batch batch) {
        if (queue.isEmpty() && batch.lease.tryHold(batch.workBytes)) {
            batch.start();
        } else if (queue.add(batch) && queue.size() == 1) {
            awaitFirst();
        }
    }

    private void awaitFirst() {
        Batch first = queue.element();
        first.lease.await(
                first.workBytes,
                () -> onLoop(() -> {
                    if (!isClosed) {
                        first.start();
                        queue.remove();
                        if (!queue.isEmpty()) {
                            awaitFirst();
                        }
                    }
                }));
    }

    private void onLoop(Runnable task) {
        try {
            memory.loop().execute(task);
        } catch (RejectedExecutionException e) {
            isClosed = true; // the server has stopped, and has released all its leases
        }
    }

    /** Runs some of the gets whose values were dropped, if the client has read enough. Call after sending replies. */
    void retry() {
        int shareBytes = memory.budget().shareBytes();
        if (dropped.isEmpty() || isRetrying || isClosed || memory.replyBytes() > shareBytes) {
            return;
        }
        List<Request> gets = new ArrayList<>();
        Map<Long, DroppedReply> retried = new HashMap<>();
        long bytes = 0;
        while (!dropped.isEmpty()
                && (gets.isEmpty() || bytes + dropped.element().bytes() <= shareBytes)) {
            DroppedReply next = dropped.remove();
            bytes += next.bytes();
            gets.add(next.get());
            retried.put(next.get().getId(), next);
        }
        isRetrying = true;
        enqueue(new Batch(gets, Math.min(bytes + bytes / 8, memory.budget().limit()), retried)); // values may grow
    }

    /** Discards the requests that have not started. */
    void close() {
        isClosed = true;
        queue.forEach(batch -> batch.lease.close());
        dropped.clear();
    }

    /** Requests that share a lease until the last one is answered. */
    private final class Batch {
        private final List<Request> requests;
        private final long workBytes;
        private final Map<Long, DroppedReply> retried;
        private final boolean isRetry;
        private final Lease lease = memory.lease();
        private final AtomicInteger unanswered;

        /** The part of the lease that is left for replies. */
        private final AtomicLong prepaidBytes;

        /** The input that is released with the last reply. Set before the first. */
        private long requestBytes;

        Batch(List<Request> requests, long workBytes, Map<Long, DroppedReply> retried) {
            this.requests = requests;
            this.workBytes = workBytes;
            this.retried = retried;
            this.isRetry = !retried.isEmpty();
            this.unanswered = new AtomicInteger(requests.size());
            this.prepaidBytes = new AtomicLong(isRetry ? workBytes : 0);
        }

        void start() {
            requestBytes = isRetry ? 0 : bytes(requests);
            if (requestBytes < Lease.GRANULE_BYTES) { // spares small batches a task on the event loop
                memory.answered(requestBytes);
                requestBytes = 0;
            }
            service.ask(requests, this::replied);
        }

        private void replied(Reply reply) {
            int bytes = reply.getSerializedSize();
            DroppedReply earlier = isRetry ? retried.get(reply.getId()) : null;
            if (earlier != null && (earlier.refusal() != null || prepaidBytes.addAndGet(-bytes) >= 0)) {
                deliver(earlier.restore(reply)); // a refusal cannot have grown
            } else if (!DroppedReply.hasValue(reply)) {
                deliver(reply);
            } else if (memory.tryAddReply(bytes)) {
                answer.accept(reply);
            } else {
                drop(reply);
            }
            if (unanswered.decrementAndGet() == 0) {
                lease.close();
                if (isRetry || requestBytes > 0) {
                    onLoop(this::finish);
                }
            }
        }

        private void drop(Reply reply) {
            DroppedReply later = requests.stream()
                    .filter(request -> request.getId() == reply.getId())
                    .findFirst()
                    .map(request -> DroppedReply.of(request, reply))
                    .orElse(null);
            if (later == null) {
                deliver(reply);
            } else if (later.bytes() > memory.budget().limit()) {
                refuse(later.get(), later.bytes());
            } else {
                onLoop(() -> {
                    dropped.add(later);
                    retry();
                });
            }
        }

        private void finish() {
            memory.answered(requestBytes);
            isRetrying &= !isRetry;
            retry();
        }
    }
}
