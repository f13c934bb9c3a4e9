package kvstore.cluster.group;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import kvstore.cluster.group.WaitingWrites.Waiting;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.LogEntry;
import kvstore.consensus.Consensus;
import kvstore.consensus.NotProposedException;
import kvstore.net.Durations;
import kvstore.net.RefusedException;
import kvstore.net.link.Callbacks;
import kvstore.net.link.WriteLimits;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches client writes into Raft log entries. Normally one entry is in flight; writes that arrive meanwhile form the
 * next batch. Hundreds of writers thus share one message and one fsync per member, and a single writer never waits. The
 * next entry may briefly {@link Linger} for writers that were just acknowledged.
 *
 * <p>Between distant nodes, that would make a write wait for up to two round trips. While the log pipelines its
 * entries, several are therefore in flight.
 *
 * <p>Each entry removes a fixed number of expired keys, but may add far more keys with a TTL. While expiry is overdue,
 * such an entry is followed by entries without writes, so writers cannot outpace expiry.
 *
 * <p>Thread-safe.
 */
final class Proposals {
    private static final Logger LOG = LoggerFactory.getLogger(Proposals.class);

    /**
     * Queue size above which writes are rejected; their senders retry. Forwarded writes never wait for the memory
     * budget, so this is what makes their memory independent of the number of nodes.
     */
    private static final long MAX_WAITING_BYTES = Math.clamp(MemoryBudget.OF_PROCESS.limit(), 8L << 20, 64L << 20);

    private static final int MAX_PIPELINED_ENTRIES = 32;
    private static final long MAX_PIPELINED_BYTES = 64 << 10;

    private static final long OVERDUE_MILLIS = 100;

    /** Half of what an entry removes, so that an existing backlog shrinks too. */
    private static final int TTLS_PER_EXPIRY_ENTRY = GroupStore.EXPIRED_RECORDS_AT_ONCE / 2;

    /**
     * Proposes an entry. Completes when this node has applied it, or fails with the reason why the outcome is unknown.
     */
    private final Function<LogEntry, CompletableFuture<GroupStore.Applied>> log;

    /** See {@link Consensus#pipelinesEntries}. */
    private final BooleanSupplier pipelining;

    private final LongSupplier clockMillis;

    /** Tests whether the current time must be written to the log. */
    private final LongPredicate needsTime;

    /** See {@link Consensus#expectEntriesEvery}. */
    private final LongConsumer entryInterval;

    /** See {@link TouchCounter#rewrittenBytes}. */
    private final ToLongFunction<Write> rewrittenBytes;

    private final Timer timer;

    private final Durations commits = new Durations();

    /** Guards the fields below; never held while proposing. */
    private final Object monitor = new Object();

    private final WaitingWrites waiting = new WaitingWrites(MAX_WAITING_BYTES);

    /** Whether a thread is proposing, or an entry is lingering. One proposer at a time keeps the writes in order. */
    private boolean turnTaken;

    /** The writes that have arrived during a {@linkplain #pause pause}; {@code null} if there is none. */
    private @Nullable WaitingWrites paused;

    private int entriesInFlight;
    private long bytesInFlight;

    private final Linger linger = new Linger();

    /** The number of writes that the next entry lingers for; 0 if it is not lingering. */
    private int wanted;

    /** Whether a step of a two-phase commit is queued. It must not linger for long, because it holds locks. */
    private boolean hasStep;

    /** Identifies the current linger period. */
    private long waits;

    /** The entries without writes that must precede the next write if expiry is overdue. Guarded by the turn. */
    private long expiryEntriesOwed;

    Proposals(
            Function<LogEntry, CompletableFuture<GroupStore.Applied>> log,
            BooleanSupplier pipelining,
            LongSupplier clockMillis,
            LongPredicate needsTime,
            LongConsumer entryInterval,
            ToLongFunction<Write> rewrittenBytes,
            Timer timer) {
        this.log = log;
        this.pipelining = pipelining;
        this.clockMillis = clockMillis;
        this.needsTime = needsTime;
        this.entryInterval = entryInterval;
        this.rewrittenBytes = rewrittenBytes;
        this.timer = timer;
    }

    /** Enqueues writes that arrived together, and returns their outcomes. They share a log entry if they fit. */
    List<CompletableFuture<Outcome>> write(List<Write> writes) {
        List<Waiting> added = new ArrayList<>(writes.size());
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>(writes.size());
        for (Write write : writes) {
            long touchedBytes = rewrittenBytes.applyAsLong(write);
            if (touchedBytes > 0 && touchedBytes > MemoryBudget.OF_PROCESS.maxTouchedBytes(TouchCounter.in(write))) {
                outcomes.add(CompletableFuture.failedFuture(
                        new RefusedException(Reason.INVALID, WriteLimits.touchRefusal(touchedBytes))));
            } else {
                added.add(Waiting.of(write, touchedBytes));
                outcomes.add(added.getLast().outcome());
            }
        }
        enqueue(added);
        return outcomes;
    }

    /** Enqueues writes that must be adjacent in one log entry, and returns their outcomes. They must fit into one. */
    CompletableFuture<List<Outcome>> writeTogether(Write first, List<Write> successors) {
        List<Waiting> added = List.of(Waiting.of(first).followedBy(successors));
        enqueue(added);
        List<Waiting> all = withSuccessors(added);
        // A full queue fails only the first write. Otherwise the outcomes complete in order.
        return all.get(0)
                .outcome()
                .thenCompose(proposed -> all.getLast().outcome())
                .thenApply(last ->
                        all.stream().map(write -> write.outcome().join()).toList());
    }

    private static List<Waiting> withSuccessors(List<Waiting> writes) {
        List<Waiting> all = new ArrayList<>(writes.size());
        for (Waiting write : writes) {
            all.add(write);
            all.addAll(write.successors());
        }
        return all;
    }

    private void enqueue(List<Waiting> added) {
        List<Waiting> refused = new ArrayList<>();
        boolean send;
        synchronized (monitor) {
            added.forEach(write -> queueOf(write.write()).add(write, refused));
            hasStep |= added.stream().anyMatch(write -> Steps.isUrgent(write.write()));
            send = hasEnough() || takeTurn();
        }
        proposeAndReject(send, refused);
    }

    private WaitingWrites queueOf(Write write) {
        return paused == null || Steps.isUrgent(write) ? waiting : paused;
    }

    private void proposeAndReject(boolean hasTurn, List<Waiting> refused) {
        if (hasTurn) {
            sendNext(false);
        }
        refused.forEach(write -> write.outcome()
                .completeExceptionally(
                        new NotProposedException("writes arrive faster than the Raft group can commit them: "
                                + MAX_WAITING_BYTES + " bytes are waiting")));
    }

    /** Defers new writes and clock entries until {@link #resume}. Steps of unfinished transactions still pass. */
    void pause() {
        synchronized (monitor) {
            paused = paused == null ? new WaitingWrites(MAX_WAITING_BYTES) : paused;
        }
    }

    /** Proposes the deferred writes, before any later ones. */
    void resume() {
        List<Waiting> refused = new ArrayList<>();
        boolean send;
        synchronized (monitor) {
            while (paused != null && paused.count() > 0) {
                paused.takeEntry().forEach(write -> waiting.add(write, refused));
            }
            paused = null;
            send = hasEnough() || takeTurn();
        }
        proposeAndReject(send, refused);
    }

    /** Returns whether no entry is in flight or about to be proposed. */
    boolean isIdle() {
        synchronized (monitor) {
            return entriesInFlight == 0 && waiting.count() == 0;
        }
    }

    long waitingBytes() {
        synchronized (monitor) {
            return waiting.bytes();
        }
    }

    Durations commits() {
        return commits;
    }

    /** Proposes an entry that only advances the clock, unless an entry, which also carries the time, is in flight. */
    void proposeTime() {
        boolean send;
        synchronized (monitor) {
            send = entriesInFlight == 0 && takeTurn();
        }
        if (send) {
            sendNext(true);
        }
    }

    /**
     * Proposes the queued writes. The caller must have the turn.
     *
     * @param timeMatters whether an entry without writes may be sent
     */
    private void sendNext(boolean timeMatters) {
        boolean evenNothing = timeMatters && isTimeNeeded(0);
        for (boolean hasTurn = true; hasTurn; evenNothing = false) {
            List<Waiting> taken;
            long bytes;
            boolean overdue = expiryEntriesOwed > 0 && isTimeNeeded(OVERDUE_MILLIS);
            synchronized (monitor) {
                long before = waiting.bytes();
                boolean onlyExpiry = overdue && paused == null;
                taken = onlyExpiry ? List.of() : waiting.takeEntry();
                expiryEntriesOwed = onlyExpiry ? expiryEntriesOwed - 1 : ttlsIn(taken) / TTLS_PER_EXPIRY_ENTRY;
                hasStep &= onlyExpiry;
                if (taken.isEmpty() && !onlyExpiry && (!evenNothing || paused != null)) {
                    turnTaken = false;
                    return;
                }
                bytes = before - waiting.bytes();
                entriesInFlight++;
                bytesInFlight += bytes;
            }
            long sent = timer.nanoTime();
            CompletableFuture<GroupStore.Applied> entry = send(taken);
            synchronized (monitor) {
                turnTaken = false;
                hasTurn = waiting.count() > 0 && takeTurn();
            }
            Callbacks.whenDone(entry, (applied, failure) -> {
                if (failure == null) {
                    committed(timer.nanoTime() - sent, taken.size());
                }
                completed(bytes, taken.size(), failure == null, () -> answer(withSuccessors(taken), applied, failure));
            });
        }
    }

    private static long ttlsIn(List<Waiting> writes) {
        long ttls = 0;
        for (Waiting write : withSuccessors(writes)) {
            for (Change change : write.write().getChangesList()) {
                ttls += change.getTtlMillis() > 0 ? 1 : 0;
            }
        }
        return ttls;
    }

    private void committed(long nanos, int writes) {
        commits.addSince(System.nanoTime() - nanos);
        synchronized (monitor) {
            linger.committed(nanos, writes + waiting.count());
            entryInterval.accept(linger.entryIntervalNanos());
        }
    }

    /** Notifies the writers of an entry that is no longer in flight, and proposes the next one. */
    private void completed(long bytes, int writes, boolean applied, Runnable notifyWriters) {
        boolean hasTurn;
        boolean idle;
        int awaited;
        synchronized (monitor) {
            entriesInFlight--;
            bytesInFlight -= bytes;
            hasTurn = takeTurn();
            idle = hasTurn && applied && entriesInFlight == 0;
            awaited = idle && !pipelining.getAsBoolean() ? linger.worthWaitingFor(writes, waiting.count()) : 0;
        }
        if (awaited > 0) {
            notifyWriters.run();
            sendWithAtLeast(awaited);
            return;
        }
        if (hasTurn) {
            sendNext(idle); // first, because the writers' callbacks may be slow
        }
        notifyWriters.run();
    }

    /** Takes the turn to propose, if it is free and another entry may be in flight. */
    private boolean takeTurn() {
        boolean free = !turnTaken
                && (entriesInFlight == 0
                        || (entriesInFlight < MAX_PIPELINED_ENTRIES
                                && bytesInFlight < MAX_PIPELINED_BYTES
                                && pipelining.getAsBoolean()));
        turnTaken |= free;
        return free;
    }

    /**
     * Returns whether an entry has been needed for some time. Returns false on failure; the periodic clock check retries.
     */
    private boolean isTimeNeeded(long forMillis) {
        try {
            return needsTime.test(clockMillis.getAsLong() - forMillis);
        } catch (RuntimeException e) {
            LOG.warn("cannot append the current time to the Raft log; will retry", e);
            return false;
        }
    }

    /**
     * Never throws: failures complete the returned future, so writers are notified and the next batch is still
     * proposed.
     */
    private CompletableFuture<GroupStore.Applied> send(List<Waiting> taken) {
        try {
            LogEntry.Builder entry = LogEntry.newBuilder().setClockMillis(clockMillis.getAsLong());
            withSuccessors(taken).forEach(next -> entry.addWrites(next.write()));
            return log.apply(entry.build());
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Proposes the next entry once this many writes are queued, or after a short delay. */
    private void sendWithAtLeast(int writes) {
        boolean send;
        long wait;
        long millis;
        synchronized (monitor) {
            wanted = writes;
            wait = ++waits;
            millis = linger.limitMillis();
            send = hasEnough();
        }
        if (send) {
            sendNext(true);
        } else if (!timer.after(millis, () -> waitNoLonger(wait))) {
            waitNoLonger(wait); // the member is closing, and writers are still waiting for a response
        }
    }

    /**
     * Returns whether the lingering entry has enough writes. If so, the linger ends and the caller must propose the
     * entry.
     */
    private boolean hasEnough() {
        boolean enough = wanted > 0
                && (waiting.count() >= wanted
                        || waiting.bytes() >= Consensus.MAX_ENTRY_BYTES
                        || (hasStep && linger.isCongested()));
        if (enough) {
            wanted = 0;
            linger.came();
        }
        return enough;
    }

    private void waitNoLonger(long wait) {
        synchronized (monitor) {
            if (wanted == 0 || wait != waits) {
                return; // the entry has already been proposed
            }
            wanted = 0;
            linger.timedOut(waiting.count());
        }
        sendNext(true);
    }

    /** Proposes a lingering entry now, because the timer will no longer fire. */
    void waitNoLonger() {
        long last;
        synchronized (monitor) {
            last = waits;
        }
        waitNoLonger(last);
    }

    private static void answer(List<Waiting> taken, GroupStore.Applied applied, Throwable failure) {
        for (int i = 0; i < taken.size(); i++) {
            if (failure == null) {
                taken.get(i).outcome().complete(applied.outcomes().get(i));
            } else {
                taken.get(i).outcome().completeExceptionally(failure);
            }
        }
    }
}
