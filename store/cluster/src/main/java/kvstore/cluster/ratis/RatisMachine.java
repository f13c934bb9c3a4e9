package kvstore.cluster.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kvstore.CorruptionException;
import kvstore.consensus.LogPosition;
import kvstore.consensus.NotAppliedException;
import kvstore.consensus.StateMachine;
import kvstore.io.internal.BackgroundThreads;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a {@link StateMachine} to Ratis.
 *
 * <p><b>Snapshots.</b> A snapshot is only a log position, not a file: the state up to {@link #durable} is on disk, so
 * the log up to there can be purged.
 *
 * <p><b>Errors.</b> A failure while applying an entry stops the member, because its state would otherwise diverge. After
 * a {@link NotAppliedException}, the state machine catches up by itself.
 */
final class RatisMachine<E, R> extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMachine.class);
    private static final Executor FETCHES = BackgroundThreads.named("kvstore-fetch");
    private static final Message EMPTY = Message.EMPTY;
    private static final long BEFORE_CLOSE_SECONDS = 5;

    private final StateMachine<E, R> machine;
    private final RaftMetadata notes;
    private final LogCheck log;
    private final Fetcher fetcher;

    private volatile LogPosition durable = LogPosition.NONE;

    /** The last {@link #durable} position reported to Ratis. */
    private volatile @Nullable TermIndex snapshot;

    /** The last entry that the state machine has applied. */
    private volatile long lastApplied;

    /** The most recent snapshot notification from a leader. */
    private volatile @Nullable SnapshotReoffer offer;

    /** The snapshot that has been fetched but not yet installed. */
    private volatile @Nullable TermIndex pending;

    /** The same snapshot, from the moment at which Ratis discards the log until it is installed. */
    private volatile @Nullable TermIndex installing;

    /**
     * Held from the start of a fetch until the snapshot is installed. Ratis may request the next snapshot while another
     * thread is still installing the last one, and that thread clears the directory that the next fetch would write to.
     */
    private final Semaphore oneCopy = new Semaphore(1);

    private volatile boolean logFailed;
    private volatile Runnable beforeLogCloses = () -> {};

    /** A hook that runs before Ratis opens the log. */
    @FunctionalInterface
    interface LogCheck {
        /**
         * Checks the log against the state machine.
         *
         * @param stored the last entry that the state machine has applied
         */
        void run(RaftServer.Division member, LogPosition stored) throws IOException;
    }

    /** Makes the state machine fetch a snapshot and keep it, and returns the snapshot's position. */
    @FunctionalInterface
    interface Fetcher {
        LogPosition fetch(RaftServer.Division member, TermIndex firstInLog) throws IOException;
    }

    RatisMachine(StateMachine<E, R> machine, RaftMetadata notes, LogCheck log, Fetcher fetcher) {
        this.machine = machine;
        this.notes = notes;
        this.log = log;
        this.fetcher = fetcher;
    }

    private RaftServer.Division member() throws IOException {
        return getServer().join().getDivision(getGroupId());
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(() -> use(openChecked()), IOException.class);
    }

    private LogPosition openChecked() throws IOException {
        LogPosition stored;
        try {
            stored = machine.open();
        } catch (CorruptionException e) {
            throw new DamagedStoreException(e);
        }
        try {
            log.run(member(), stored);
            return stored;
        } catch (IOException | RuntimeException | Error e) {
            try (machine) {
                throw e;
            }
        }
    }

    private void use(LogPosition stored) {
        durable = stored;
        snapshot = termIndex(stored);
        lastApplied = stored.index();
        setLastAppliedTermIndex(TermIndex.valueOf(stored.term(), stored.index()));
    }

    private static @Nullable TermIndex termIndex(LogPosition position) {
        return position.equals(LogPosition.NONE) ? null : TermIndex.valueOf(position.term(), position.index());
    }

    byte[] encode(E entry) {
        return machine.encode(entry);
    }

    E nothing() {
        return machine.nothing();
    }

    /** Returns whether a log write has failed. After that, Ratis stops writing to the log but does not shut down. */
    boolean hasLogFailed() {
        return logFailed;
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        if (!logFailed) {
            LOG.warn("the log cannot be written: {}", cause.getMessage());
            logFailed = true;
            // A leader closes its log next. The wait is bounded, because the log's lock may depend on this thread.
            CompletableFuture.runAsync(beforeLogCloses, BackgroundThreads.named("kvstore-log-close"))
                    .completeOnTimeout(null, BEFORE_CLOSE_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(members)
                .build();
        try {
            notes.keepAppliedMembers(entry);
        } catch (IOException e) {
            notifyLogFailed(e, entry);
        }
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setStateMachineContext(request.getMessage())
                .build();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto logged = Objects.requireNonNull(transaction.getLogEntry(), "a committed entry");
        Proposal<E, R> proposal = proposal(transaction);
        R result;
        try {
            E entry = proposal == null
                    ? machine.decode(
                            logged.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
                    : proposal.entry();
            result = machine.apply(logged.getTerm(), logged.getIndex(), entry);
        } catch (NotAppliedException e) {
            updateLastAppliedTermIndex(logged.getTerm(), logged.getIndex());
            lastApplied = logged.getIndex();
            if (proposal != null) {
                proposal.applied().completeExceptionally(e);
            }
            return CompletableFuture.completedFuture(EMPTY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        updateLastAppliedTermIndex(logged.getTerm(), logged.getIndex());
        lastApplied = logged.getIndex();
        if (proposal != null) {
            proposal.applied().complete(result);
        }
        machine.advance(logged.getIndex());
        return CompletableFuture.completedFuture(EMPTY);
    }

    @SuppressWarnings("unchecked") // the context is set only by this member's own proposals
    private static <E, R> @Nullable Proposal<E, R> proposal(TransactionContext transaction) {
        return transaction.getStateMachineContext() instanceof Proposal<?, ?> own ? (Proposal<E, R>) own : null;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        machine.advance(index);
    }

    /** Refreshes the durable position and returns whether it has advanced. Call periodically. */
    synchronized boolean hasMoreOnDisk() throws IOException {
        LogPosition before = durable;
        durable = machine.durable();
        return !before.equals(durable);
    }

    /**
     * Returns whether any applied entry is not yet durable in the state machine, as of the last {@link #hasMoreOnDisk}.
     */
    boolean needsLog() {
        return durable.index() < lastApplied;
    }

    /** Returns the last durable entry, as of the last {@link #hasMoreOnDisk}. */
    long durableIndex() {
        return durable.index();
    }

    long snapshotBytes() {
        return machine.snapshotBytes();
    }

    void flush() throws IOException {
        machine.flush();
    }

    /**
     * Reports the durable position found by {@link #hasMoreOnDisk}, without writing anything. Call before a purge,
     * so that Ratis knows the term of the last flushed entry.
     */
    @Override
    public synchronized long takeSnapshot() {
        LogPosition reached = durable;
        snapshot = termIndex(reached);
        return reached.index();
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        TermIndex replacement = installing;
        TermIndex reached = replacement == null ? snapshot : replacement;
        return reached == null ? null : new FileListSnapshotInfo(List.of(), reached);
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex firstInLog) {
        offer = new SnapshotReoffer(getGroupId(), firstInLog);
        CompletableFuture<TermIndex> fetched = new CompletableFuture<>();
        FETCHES.execute(() -> fetch(firstInLog, fetched));
        return fetched;
    }

    private void fetch(TermIndex firstInLog, CompletableFuture<TermIndex> fetched) {
        oneCopy.acquireUninterruptibly();
        try {
            LogPosition copy = fetcher.fetch(member(), firstInLog);
            TermIndex last = TermIndex.valueOf(copy.term(), copy.index());
            pending = last;
            fetched.complete(last);
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("a snapshot transfer failed: {}", e.getMessage());
            oneCopy.release();
            fetched.completeExceptionally(e);
            return;
        }
        repeatOffer();
    }

    /** Returns the permit for replacing the state, which a snapshot holds from its fetch until its installation. */
    Semaphore replacementPermit() {
        return oneCopy;
    }

    private void repeatOffer() {
        SnapshotReoffer last = offer;
        if (last != null) {
            last.to(getServer().join());
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        if (leader.equals(self.getPeerId())) {
            keepOwnVote(leader);
        }
        if (pending != null) {
            FETCHES.execute(this::repeatOffer);
        }
    }

    /** The only voter is elected without a request. Ratis starts no leadership if this method throws. */
    private void keepOwnVote(RaftPeerId self) {
        try {
            notes.vote().keepLeadership(member().getInfo().getCurrentTerm(), self.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Keeps the current state in use until the snapshot replaces it. Ratis discards the log next, and would vote as of the
     * previous snapshot until then.
     */
    @Override
    public void pause() {
        installing = pending;
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        try {
            getLifeCycle().startAndTransition(this::useCopy, IOException.class);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot install a snapshot, so the replica stops", e); // Ratis' own log is off by default
            throw e;
        } finally {
            oneCopy.release();
        }
    }

    private synchronized void useCopy() throws IOException {
        pending = null;
        use(machine.adopt());
        installing = null;
    }

    /** Sets an action that runs before Ratis closes the log: in every shutdown, and after a failed log write. */
    void beforeLogCloses(Runnable action) {
        beforeLogCloses = action;
    }

    @Override
    public void close() throws IOException {
        try (machine) {
            beforeLogCloses.run();
            getLifeCycle().checkStateAndClose();
        } finally {
            oneCopy.release(); // a waiting fetch then finds the state machine closed
        }
    }
}
