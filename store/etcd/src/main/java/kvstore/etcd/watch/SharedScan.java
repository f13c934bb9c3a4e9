package kvstore.etcd.watch;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.Locations;
import kvstore.etcd.mvcc.Locations.Position;
import kvstore.etcd.mvcc.Locations.Run;
import kvstore.etcd.mvcc.MvccKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One scan of the history for all watches that are behind. It only locates their changes. Each watch then reads those
 * when its client is ready, so a slow client neither delays the scan nor makes it buffer events.
 *
 * <p>The scan proceeds in slices. They start alternately at the oldest wanted revision, so that requests merge, and at
 * that of the request that has waited longest, so that none starves.
 *
 * <p>Thread-safe.
 */
public final class SharedScan {
    private static final Logger LOG = LoggerFactory.getLogger(SharedScan.class);

    /** About 4 MB. Beyond this, runs are merged. */
    private static final int MAX_RUNS = 50_000;

    /** Reading this many unrelated changes costs about as much as a seek. */
    private static final int MAX_GAP = 8;

    /** While requests keep arriving, as after a reconnect, a pause of this many slice times lets them accumulate. */
    private static final int PAUSE_FACTOR = 10;

    /** etcd's interval between scans. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Replica replica;
    private final Executor readers;
    private final int maxRuns;
    private final LongConsumer pause;

    // Guarded by this.
    private final Set<Request> waiting = new LinkedHashSet<>();
    private boolean isRunning;
    private boolean hasNewRequests;

    /** The results with several runs, oldest first. A stalled watch may keep its result indefinitely. */
    private final Queue<AtomicReference<Locations>> unmerged = new ArrayDeque<>();

    private int unmergedRuns;

    /** A watch's request for the locations of its next changes. */
    static final class Request {
        private final KeySpan span;
        private final Consumer<Supplier<Locations>> listener;

        /** The first revision that has not been scanned. Confined to the scanning thread. */
        private long next;

        /**
         * @param from an applied revision
         * @param listener receives the result once, and must not block
         */
        Request(KeySpan span, long from, Consumer<Supplier<Locations>> listener) {
            this.span = span;
            this.next = from;
            this.listener = listener;
        }
    }

    /** @param readers threads that may block on the disk; the scan occupies at most one */
    public SharedScan(Replica replica, Executor readers) {
        this(replica, readers, MAX_RUNS, LockSupport::parkNanos);
    }

    SharedScan(Replica replica, Executor readers, int maxRuns, LongConsumer pause) {
        this.replica = replica;
        this.readers = readers;
        this.maxRuns = maxRuns;
        this.pause = pause;
    }

    synchronized void submit(Request request) {
        waiting.add(request);
        hasNewRequests = true;
        if (!isRunning) {
            isRunning = true;
            readers.execute(this::run);
        }
    }

    synchronized void cancel(Request request) {
        waiting.remove(request);
    }

    private void run() {
        boolean isOldestFirst = true;
        for (List<Request> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            long from = isOldestFirst
                    ? batch.stream().mapToLong(request -> request.next).min().orElseThrow()
                    : batch.get(0).next;
            long startNanos = System.nanoTime();
            scan(from, batch.stream().filter(request -> request.next >= from).toList());
            isOldestFirst = !isOldestFirst;
            if (hasNewRequests()) {
                pause.accept(Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (System.nanoTime() - startNanos)));
            }
        }
    }

    private synchronized boolean hasNewRequests() {
        return hasNewRequests;
    }

    private synchronized List<Request> nextBatch() {
        hasNewRequests = false;
        isRunning = !waiting.isEmpty();
        return List.copyOf(waiting);
    }

    private void scan(long from, List<Request> batch) {
        Slice slice;
        try {
            slice = replica.read(Budget.UNLIMITED, keys -> new Slice(keys, from, batch));
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot scan the history from revision {}", from, e);
            batch.stream().filter(request -> request.next == from).forEach(this::leaveToWatch);
            return;
        }
        for (Request request : batch) {
            if (request.next <= slice.through) {
                advance(request, slice);
            }
        }
    }

    /** Makes a watch read the history itself, and so report the compaction or the error to its client. */
    private synchronized void leaveToWatch(Request request) {
        if (waiting.remove(request)) {
            Locations all = Locations.all(request.next, replica.revision());
            request.listener.accept(() -> all);
        }
    }

    private synchronized void advance(Request request, Slice slice) {
        if (!waiting.remove(request)) {
            return;
        }
        Matches matches = Objects.requireNonNull(slice.spans.get(request.span));
        if (matches.lastRevision < request.next && !slice.isLast) {
            request.next = slice.through + 1;
            waiting.add(request);
            return;
        }
        if (matches.result == null) {
            matches.result = retain(new Locations(matches.runs, slice.through));
        }
        request.listener.accept(matches.result);
    }

    private Supplier<Locations> retain(Locations locations) {
        AtomicReference<Locations> result = new AtomicReference<>(locations);
        if (locations.runs().size() > 1) {
            unmerged.add(result);
            unmergedRuns += locations.runs().size() - 1;
        }
        while (unmergedRuns > maxRuns) {
            unmergedRuns -=
                    unmerged.remove().getAndUpdate(Locations::merged).runs().size() - 1;
        }
        return () -> Objects.requireNonNull(result.get());
    }

    /** The changes of one span within a slice. */
    private static final class Matches {
        private final List<Run> runs = new ArrayList<>(0);
        private long lastRevision;
        private long lastOrdinal;
        private @Nullable Supplier<Locations> result;
    }

    /** The result of scanning some whole revisions. */
    private final class Slice {
        private final SpanIndex<Matches> spans = new SpanIndex<>();
        private final long through;
        private final boolean isLast;
        private long ordinal;
        private int runCount;

        Slice(MvccKeys keys, long from, List<Request> batch) throws IOException {
            History.requireComplete(keys, from);
            batch.forEach(request -> spans.computeIfAbsent(request.span, Matches::new));
            through = History.scanKeys(keys, from, (key, position) -> {
                ordinal++;
                spans.forEachContaining(key, matches -> add(matches, position));
            });
            isLast = through >= keys.revision();
        }

        private void add(Matches matches, Position position) {
            int last = matches.runs.size() - 1;
            if (last >= 0 && (ordinal - matches.lastOrdinal <= MAX_GAP || runCount >= maxRuns)) {
                matches.runs.set(last, Run.inclusive(matches.runs.get(last).start(), position));
            } else {
                matches.runs.add(Run.inclusive(position, position));
                runCount++;
            }
            matches.lastRevision = position.revision();
            matches.lastOrdinal = ordinal;
        }
    }
}
