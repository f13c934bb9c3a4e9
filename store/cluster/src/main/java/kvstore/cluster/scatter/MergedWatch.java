package kvstore.cluster.scatter;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.link.SerialExecutor;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.GroupRevision;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges one watch per shard into what the client sees as the watch of a single store.
 *
 * <p>The initial key-value pairs are sent shard by shard, so only one shard at a time holds a snapshot for this client.
 * Then all shards stream their changes concurrently, each from the revision of its initial state.
 *
 * <p><b>Threads.</b> Thread-safe. The shards and the client may call concurrently while holding locks; a {@link
 * SerialExecutor} ensures that none of them blocks.
 */
public final class MergedWatch implements WatchReceiver.Source {
    /** The watch of one group. */
    public interface Part {
        String group();

        WatchReceiver.Source begin(WatchRequest request, WatchReceiver receiver);
    }

    private static final Logger LOG = LoggerFactory.getLogger(MergedWatch.class);
    private static final int PAGE_BYTES = 64 << 10;

    /** The client's request without its start position. */
    private final WatchRequest keys;

    private final List<Part> parts;
    private final WatchReceiver client;

    private final Executor serial = new SerialExecutor();

    // The fields below are modified only on the serial executor.

    /** The client's revision in each shard. A shard is absent until its initial state is complete. */
    private final Map<String, Long> revisions = new TreeMap<>();

    private final List<Branch> branches = new ArrayList<>();

    /** Whether the initial state is being sent, rather than changes. */
    private boolean entries;

    /** Buffered initial key-value pairs. Small shards share a message. */
    private WatchReply.Builder page = WatchReply.newBuilder();

    private int pageBytes;

    private MergedWatch(WatchRequest request, List<Part> parts, WatchReceiver client) {
        this.keys = request.toBuilder().clearAfter().clearOnlyNew().build();
        this.parts = List.copyOf(parts);
        this.client = client;
    }

    public static WatchReceiver.Source begin(WatchRequest request, List<Part> parts, WatchReceiver client) {
        MergedWatch watch = new MergedWatch(request, parts, client);
        watch.inTurn(() -> watch.begin(request));
        return watch;
    }

    private void inTurn(Runnable work) {
        serial.execute(() -> run(work));
    }

    private void run(Runnable work) {
        try {
            work.run();
        } catch (IllegalArgumentException e) { // a shard rejected the request
            end(Failures.of(e));
        } catch (RuntimeException e) {
            LOG.warn("cannot send watch events to a client", e);
            end(Failures.of(Reason.UNAVAILABLE, "this node could not deliver watch events; retry on another node"));
        }
    }

    private void begin(WatchRequest request) {
        learn(request.getAfter());
        if (knowsAllGroups() || (request.getOnlyNew() && !request.hasAfter())) {
            beginChanges();
        } else {
            beginAgain();
        }
    }

    private void learn(WatchCursor cursor) {
        for (GroupRevision position : cursor.getRevisionsList()) {
            if (parts.stream().anyMatch(part -> part.group().equals(position.getGroup()))) {
                revisions.put(position.getGroup(), position.getRevision());
            }
        }
    }

    private boolean knowsAllGroups() {
        return revisions.size() == parts.size();
    }

    private static WatchCursor cursor(Map<String, Long> revisions) {
        WatchCursor.Builder cursor = WatchCursor.newBuilder();
        revisions.forEach((group, revision) ->
                cursor.addRevisions(GroupRevision.newBuilder().setGroup(group).setRevision(revision)));
        return cursor.build();
    }

    /** Restarts with a reset, which invalidates everything that the client has received. */
    private void beginAgain() {
        end();
        revisions.clear();
        entries = true;
        page = WatchReply.newBuilder().setReset(true);
        pageBytes = 0;
        beginNextEntries();
    }

    private void beginNextEntries() {
        parts.stream()
                .filter(part -> !revisions.containsKey(part.group()))
                .findFirst()
                .ifPresent(part -> begin(part, keys));
    }

    private void beginChanges() {
        entries = false;
        for (Part part : parts) {
            Long known = revisions.get(part.group());
            WatchRequest.Builder request = keys.toBuilder();
            begin(
                    part,
                    known == null
                            ? request.setOnlyNew(true).build()
                            : request.setAfter(cursor(Map.of(part.group(), known)))
                                    .build());
        }
    }

    private void begin(Part part, WatchRequest request) {
        Branch branch = new Branch();
        branches.add(branch);
        branch.source = part.begin(request, branch);
    }

    private void take(Branch from, WatchReply reply) {
        boolean isFirst = !from.hasBegun;
        from.hasBegun = true;
        if (reply.getReset() && !(entries && isFirst)) {
            beginAgain();
        } else if (entries) {
            takeEntries(from, reply);
        } else {
            takeChanges(reply);
        }
    }

    private void takeEntries(Branch from, WatchReply reply) {
        page.addAllEvents(reply.getEventsList());
        pageBytes += reply.getSerializedSize();
        if (reply.getReady()) {
            from.close();
            branches.remove(from);
            learn(reply.getCursor());
        }
        boolean complete = knowsAllGroups();
        if (complete) {
            page.setReady(true).setCursor(cursor(revisions));
        }
        if (complete || pageBytes >= PAGE_BYTES) {
            client.send(page.build());
            page = WatchReply.newBuilder();
            pageBytes = 0;
        }
        if (complete) {
            beginChanges();
        } else if (reply.getReady()) {
            beginNextEntries();
        }
    }

    /**
     * Sends nothing to a client that wants only new changes until the watches of all shards have started, because it
     * assumes that it misses nothing from the first message on. Earlier changes can be dropped.
     */
    private void takeChanges(WatchReply reply) {
        learn(reply.getCursor());
        if (knowsAllGroups()) {
            client.send(reply.toBuilder().setCursor(cursor(revisions)).build());
        }
    }

    @Override
    public void proceed() {
        inTurn(() -> branches.forEach(Branch::callAgain));
    }

    @Override
    public void close() {
        inTurn(this::end);
    }

    private void end() {
        branches.forEach(Branch::close);
        branches.clear();
    }

    private void end(Failure failure) {
        end();
        client.fail(failure);
    }

    /** The receiver for one shard's watch. */
    private final class Branch implements WatchReceiver {
        private final AtomicInteger untaken = new AtomicInteger();
        private volatile boolean wasRefused;
        private volatile boolean closed;

        // Modified only on the serial executor.
        private Source source = NOTHING;
        private boolean hasBegun;

        @Override
        public boolean isReady() {
            if (takesMore()) {
                return true;
            }
            wasRefused = true;
            return takesMore(); // recheck: the client may have become ready before the flag was visible
        }

        /**
         * Returns whether this shard may send another message. The client's flow control cannot see messages queued in
         * the executor, so each shard may have at most one there.
         */
        private boolean takesMore() {
            return !closed && untaken.get() == 0 && client.isReady();
        }

        @Override
        public void send(WatchReply reply) {
            untaken.incrementAndGet();
            inTurn(() -> {
                if (!closed) {
                    take(this, reply);
                }
                untaken.decrementAndGet();
                callAgain();
            });
        }

        @Override
        public void fail(Failure failure) {
            inTurn(() -> {
                if (!closed) {
                    end(failure);
                }
            });
        }

        @Override
        public Runnable holdSnapshot(Runnable release) {
            return client.holdSnapshot(release);
        }

        /** Resumes the shard's watch if backpressure had stopped it and the client is ready again. */
        private void callAgain() {
            if (wasRefused && takesMore()) {
                wasRefused = false;
                source.proceed();
            }
        }

        private void close() {
            closed = true;
            source.close();
        }
    }
}
