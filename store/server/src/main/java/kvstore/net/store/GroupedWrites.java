package kvstore.net.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.base.CommitDelay;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;

/**
 * Group commit for the writes of all clients, in arrival order. Writes that arrive while one group is being written
 * form the next {@link WriteGroup}, which becomes one batch and shares one fsync. The batch is atomic, so each write in
 * it is too.
 */
public final class GroupedWrites {
    /** A queued write and its reply callback. */
    private record Waiting(Request request, Consumer<Reply> answer) {}

    /** The size limit of a group, which bounds the latency of its first write. */
    private static final int FULL_GROUP_BYTES = 1 << 20;

    /** The polling interval while waiting for more writes. */
    private static final long LOOK_NANOS = 50_000;

    /**
     * A group of many changes is slow without waiting for anything, so it counts as several tasks, up to a limit. That
     * would hide an fsync, which must not block a network thread.
     */
    private static final int CHANGES_PER_TASK = 10;

    private static final int MAX_TASKS = 10;

    /** Marks a write that has to wait for the next group. It is a failure, so that a failure of this group keeps it. */
    private static final Reply DEFERRED = Failures.reply(-1, Failures.of(Reason.UNAVAILABLE, "the group is full"));

    private final KeyValueStore store;
    private final ServedChanges changes;
    private final Queue<Waiting> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean running = new AtomicBoolean();
    private final LatencyAverage speed = new LatencyAverage();
    private final CommitDelay delay = new CommitDelay(queue::size, () -> {
        LockSupport.parkNanos(LOOK_NANOS);
        return true;
    });
    private final int maxTasks;
    private final Executor thread;
    private final Runnable beginNow = this::beginNow;

    // The duration and number of concurrent writes of the last group. Set by the thread that wrote it.
    private volatile long groupNanos;
    private volatile int company;

    /** @param thread an executor that may block on disk I/O */
    public GroupedWrites(KeyValueStore store, ServedChanges changes, Durability durability, Executor thread) {
        this.maxTasks = durability == Durability.SYNC ? 1 : MAX_TASKS;
        this.store = store;
        this.changes = changes;
        this.thread = thread;
    }

    /** Adds a write to the next group. Call {@link #begin} after the last one. */
    public void add(Request request, Consumer<Reply> answer) {
        queue.add(new Waiting(request, answer));
    }

    /** Starts the next group. An event loop first reads its other connections, so that their writes join that group. */
    public void begin() {
        if (!queue.isEmpty()) {
            NetworkThread.defer(beginNow, Runnable::run);
        }
    }

    private void beginNow() {
        if (queue.isEmpty() || !running.compareAndSet(false, true)) {
            return;
        }
        if (speed.isQuick() && !isBehind()) {
            writeNow();
        } else {
            thread.execute(this::writeAll);
        }
    }

    /** Whether a write would stall on flushes or compactions. */
    private boolean isBehind() {
        return store instanceof LocalStore local && local.isBehind();
    }

    /**
     * Writes one group on the calling thread. Later writes go to the writer thread, because the caller has other work.
     */
    private void writeNow() {
        if (!queue.isEmpty()) { // the writer thread may have just drained it
            write(nextGroup());
        }
        running.set(false);
        if (!queue.isEmpty() && running.compareAndSet(false, true)) {
            thread.execute(this::writeAll);
        }
    }

    private void writeAll() {
        do {
            for (awaitCompany(); !queue.isEmpty(); awaitCompany()) {
                write(nextGroup());
            }
            running.set(false);
            // A write may have been enqueued just now. Either its caller restarts the loop, or this thread continues.
        } while (!queue.isEmpty() && running.compareAndSet(false, true));
    }

    /** Waits briefly for more writes if groups wait for a disk or a standby, longer than two polling intervals. */
    private void awaitCompany() {
        if (groupNanos > 2 * LOOK_NANOS && !speed.isQuick()) {
            delay.await(company, groupNanos);
        }
    }

    /** Dequeues the next group in arrival order: up to the size limit, but at least one write. */
    private List<Waiting> nextGroup() {
        List<Waiting> group = new ArrayList<>();
        int bytes = 0;
        for (Waiting next = queue.peek(); next != null; next = queue.peek()) {
            bytes += next.request().getSerializedSize();
            if (bytes > FULL_GROUP_BYTES && !group.isEmpty()) {
                break;
            }
            group.add(queue.remove());
        }
        return group;
    }

    private void write(List<Waiting> waiting) {
        assert !waiting.isEmpty() : "writes wait, and nextGroup has taken none of them";
        for (int answered = 0; answered < waiting.size(); ) {
            List<Waiting> rest = waiting.subList(answered, waiting.size());
            List<Reply> replies = changes.write(group -> replies(rest, group));
            company = rest.size() + queue.size();
            for (int i = 0; i < rest.size() && !isDeferred(replies.get(i)); i++) {
                waiting.get(answered++).answer().accept(replies.get(i));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a marker
    private static boolean isDeferred(Reply reply) {
        return reply == DEFERRED;
    }

    /**
     * Writes a group as one batch, and returns the reply for each write. An invalid write fails without affecting the
     * others.
     */
    private List<Reply> replies(List<Waiting> waiting, WriteGroup group) {
        List<Reply> replies = new ArrayList<>(waiting.size());
        waiting.forEach(write -> replies.add(add(write.request(), group)));
        try {
            write(group);
        } catch (IOException | RuntimeException | Error e) {
            Failure failure = Failures.of(e);
            replies.replaceAll(reply -> reply.hasFailure() ? reply : Failures.reply(reply.getId(), failure));
        }
        return replies;
    }

    /** Adds a write to the group, and returns the reply to send if the group commits. */
    private static Reply add(Request request, WriteGroup group) {
        if (group.isFull()) {
            return DEFERRED;
        }
        try {
            return Reply.newBuilder()
                    .setId(request.getId())
                    .setWritten(group.add(request.getWrite()))
                    .build();
        } catch (IOException | RuntimeException | Error e) {
            return Failures.reply(request.getId(), Failures.of(e));
        }
    }

    /** Blocks until the group is as durable as the store guarantees. */
    private void write(WriteGroup group) throws IOException {
        long began = System.nanoTime();
        try {
            group.write();
            speed.done(began, Math.min(1 + group.changeCount() / CHANGES_PER_TASK, maxTasks));
        } finally {
            groupNanos = System.nanoTime() - began;
        }
    }
}
