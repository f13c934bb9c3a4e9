package kvstore.replication;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.Refusal;
import kvstore.replication.v1.Refusal.Reason;

/** The leader's side of the protocol with which standbys fetch changes. Thread-safe. */
final class FetchHandler {
    private final ReplicatedStore replicated;
    private final LeaderRole role;
    private final StandbyProgress copies;
    private final boolean syncs;
    private final Object writing;

    /** Notified after a write, when a confirmation round starts, and on close. */
    private final Object changeSignal = new Object();

    private volatile boolean closed;

    /**
     * @param syncs whether changes must be fsynced before they are sent
     * @param writing the leader's write lock
     */
    FetchHandler(ReplicatedStore replicated, LeaderRole role, StandbyProgress copies, boolean syncs, Object writing) {
        this.replicated = replicated;
        this.role = role;
        this.copies = copies;
        this.syncs = syncs;
        this.writing = writing;
    }

    /** Responds to a standby's fetch without waiting for new changes, and records the standby's progress. */
    FetchReply fetch(FetchRequest request) throws IOException {
        Lineage lineage = role.lineage();
        long last = replicated.position();
        ReplicationState state = replicated.state();
        // Only an older standby can lack the store's format, which is read from disk.
        int format = request.getFormat() < DivergenceCheck.FORMAT ? replicated.format() : DivergenceCheck.FORMAT;
        Optional<Refusal> refusal = state != null && state.role() != Role.LEADER && !state.isFencedBy(request.getCopy())
                ? Optional.of(DivergenceCheck.replaced(state))
                : DivergenceCheck.refusal(request, format, lineage, last);
        if (refusal.isPresent()) {
            if (refusal.get().getReason() == Reason.REPLACED && request.getEpoch() > 0) {
                role.abdicate(request.getSuccessor());
            }
            return FetchReply.newBuilder().setRefusal(refusal.get()).build();
        }
        replicated.changes().asked();
        if (request.getStore() == 0) {
            return begin();
        }
        if (request.getWhole()) {
            // A standby that has just switched leaders still reports the previous leader's round; ignore that round.
            boolean ours = request.getNewestReign() == lineage.newest().id();
            copies.heard(request.getCopy(), request.getAfter(), ours ? request.getRound() : 0);
        }
        return request.getFence() ? fence(request, lineage) : changes(request, lineage, last);
    }

    /** Stops accepting requests, and returns changes up to a last operation that is final. */
    private FetchReply fence(FetchRequest request, Lineage lineage) throws IOException {
        synchronized (writing) {
            ReplicationState state = Objects.requireNonNull(replicated.state());
            if (state.role() == Role.LEADER) {
                replicated.become(state.fencedBy(request.getCopy()));
            } else if (!state.isFencedBy(request.getCopy())) {
                return FetchReply.newBuilder()
                        .setRefusal(DivergenceCheck.replaced(state))
                        .build();
            }
        }
        return changes(request, lineage, replicated.position());
    }

    private FetchReply changes(FetchRequest request, Lineage lineage, long last) throws IOException {
        if (syncs) {
            replicated.store().sync();
        }
        FetchReply.Builder reply =
                FetchReply.newBuilder().setLastOperation(last).setRound(copies.lastRound());
        reply.setFenced(Objects.requireNonNull(replicated.state()).isFenced());
        if (request.getNewestReign() != lineage.newest().id()) {
            reply.setLineage(lineage.toMessage());
        }
        try {
            ChangeLog.Changes changes = replicated.changes().read(request.getAfter(), last, request.getMaxBytes());
            return reply.addAllBatches(changes.batches())
                    .setRemainingBytes(changes.remainingBytes())
                    .build();
        } catch (ChangeLog.GoneException e) {
            return FetchReply.newBuilder()
                    .setRefusal(DivergenceCheck.tooFarBehind())
                    .build();
        }
    }

    /** Responds to a new standby's first request. All changes after the operation in the response are retained. */
    private FetchReply begin() throws IOException {
        synchronized (writing) {
            return FetchReply.newBuilder()
                    .setLastOperation(replicated.position())
                    .setLineage(role.lineage().toMessage())
                    .build();
        }
    }

    /** Waits up to {@code millis} for an operation after {@code after}, a round after {@code round}, or close. */
    void awaitChange(long after, long round, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        synchronized (changeSignal) {
            long left = millis;
            while (replicated.position() <= after && copies.lastRound() <= round && !closed && left > 0) {
                changeSignal.wait(left);
                left = (deadline - System.nanoTime()) / 1_000_000;
            }
        }
    }

    /** Wakes the fetches that wait for a change. */
    void signal() {
        synchronized (changeSignal) {
            changeSignal.notifyAll();
        }
    }

    void close() {
        closed = true;
        signal();
    }
}
