package kvstore.cluster.group;

import static kvstore.cluster.contacts.TimingOption.CATCH_UP_TIMEOUT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.consensus.CommittedLog;
import kvstore.consensus.LogPosition;
import kvstore.io.Closing;

/**
 * Replaces the damaged store of a running replica with another replica's snapshot. Raft is not involved: the member
 * keeps its log, term and vote, so it counts toward the quorum throughout, and the source need not be the leader.
 *
 * <ol>
 *   <li>Stop log compaction, and fetch and verify a snapshot from which the local log continues.
 *   <li>Wait until the log has delivered the snapshot's last entry. The snapshot is then a state that this member could
 *       have flushed itself, so a crash needs no special recovery.
 *   <li>Make the snapshot durable, and replay the later entries from the local log.
 *   <li>Switch stores between two entries, and delete the damaged one.
 * </ol>
 *
 * <p><b>Threads.</b> An instance makes one attempt. The caller must keep Raft from installing a snapshot meanwhile.
 */
public final class StoreRepair {
    private static final long POLL_MILLIS = 20;

    private final StoreMachine machine;
    private final FetchedSnapshot snapshot;
    private final CommittedLog log;
    private final ClusterTiming timing;
    private long replayed;

    public StoreRepair(StoreMachine machine, CommittedLog log, ClusterTiming timing) {
        this.machine = machine;
        this.snapshot = machine.fetched();
        this.log = log;
        this.timing = timing;
    }

    /** Blocks until the store has been replaced. After a failure, the damaged store stays in use. */
    public void run(StateSource source, Member from) throws IOException {
        snapshot.whileOpen(() -> {
            GroupStore damaged = machine.store();
            Path directory = machine.directory();
            boolean wasRetained = machine.retainLog(true);
            try {
                LogPosition staged = StoreMachine.position(
                        snapshot.fetch(source, from, machine.lastDurable().index()));
                awaitDelivery(staged.index());
                install(staged);
            } catch (IOException | RuntimeException | Error e) {
                // If the revert fails, the log stays retained, because a restart may continue from the snapshot.
                Closing.after(e, () -> {
                    snapshot.revertTo(directory);
                    machine.retainLog(wasRetained);
                });
                throw e;
            }
            machine.discard(damaged);
        });
    }

    /** Like {@link #run}, with a checkpoint of the store itself as the snapshot. For the store, this equals a restart. */
    public void reopen() throws IOException {
        run((self, target, cancelled) -> machine.store().copyTo(target), Member.getDefaultInstance());
    }

    private void awaitDelivery(long index) throws IOException {
        long started = System.nanoTime();
        machine.setAwaited(index);
        while (machine.delivered() < index) {
            snapshot.requireOpen();
            if (log.awaitsSnapshot() || timing.hasElapsed(CATCH_UP_TIMEOUT, started)) {
                throw new IOException("the local log has not reached the snapshot's entry " + index);
            }
            RetryDelay.millis(POLL_MILLIS, "the log had reached the snapshot");
        }
    }

    private void install(LogPosition staged) throws IOException {
        snapshot.keep();
        GroupStore repaired = Objects.requireNonNull(snapshot.take());
        try {
            replayed = staged.index();
            // The last round blocks the apply thread, so it starts only when the rounds have stopped getting shorter.
            long previous = Long.MAX_VALUE;
            for (long count = replay(repaired); count < previous; count = replay(repaired)) {
                previous = count;
            }
            machine.replace(repaired, staged, () -> replay(repaired));
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, repaired);
            throw e;
        }
    }

    /** Applies the entries that have been delivered so far, and returns their number. */
    private long replay(GroupStore repaired) throws IOException {
        long first = replayed;
        for (long last = machine.delivered(); replayed < last; replayed++) {
            snapshot.requireOpen();
            log.read(replayed + 1, (term, index, bytes) -> {
                LogEntry entry = LogEntry.parseFrom(bytes);
                if (index > machine.store().progress().getIndex()) {
                    machine.applyTo(repaired, term, index, entry);
                } else {
                    repaired.apply(term, index, entry);
                }
            });
        }
        return replayed - first;
    }
}
