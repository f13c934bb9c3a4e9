package kvstore.production.recovery;

import java.io.IOException;
import java.util.Optional;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;

/**
 * Finishes a restore in the recovered groups. Once it is committed, every group has its keys, and the shards that had
 * opened may have writes of clients, which the backup lacks.
 *
 * <p>Not thread-safe.
 */
final class UnfinishedRestore {
    private Optional<RestorePlan> committed = Optional.empty();

    /**
     * Opens a temporary copy of a group if it is closed, as its next log entry. Call for the cluster's first group
     * first, which records the commit.
     *
     * @throws IOException if the group is closed, and not by a committed restore
     */
    void finish(GroupStore store) throws IOException {
        RestoreState state = store.restore();
        if (state.getCommitted()) {
            committed = Optional.of(state.getPlan());
        }
        Progress last = store.progress();
        if (!last.getRestoring()) {
            return;
        }
        if (!committed.equals(Optional.of(state.getPlan()))) {
            throw new IOException(
                    state.hasPlan() || committed.isPresent()
                            ? "these nodes have only a part of the backup "
                                    + committed.orElse(state.getPlan()).getBackupName()
                                    + "; add the directories of more nodes, or restore it into a new cluster"
                            : "these nodes were waiting for a restore, and have no data; create a new cluster");
        }
        // The plan's revision suffices, because the recovered cluster chooses its own.
        RestoreStep.Builder open =
                RestoreStep.newBuilder().setId(state.getPlan().getId()).setOpen(RestoreOpening.getDefaultInstance());
        store.apply(
                last.getTerm(),
                last.getIndex() + 1,
                LogEntry.newBuilder().setRestore(open).build());
    }
}
