package kvstore.replication;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import kvstore.net.StoreId;
import kvstore.replication.v1.FetchRequest;

/**
 * A leader's place in the succession of leaders: its lineage, its predecessor, and whether it has been replaced.
 *
 * <p>Thread-safe. The state changes only under the leader's write lock.
 */
final class LeaderRole {
    private final ReplicatedStore replicated;
    private final LongSupplier ids;
    private final Object writing;

    /** The ID of a store that has never had a standby; 0 until it is needed. Its lineage will adopt it. */
    private final AtomicLong firstId = new AtomicLong();

    LeaderRole(ReplicatedStore replicated, LongSupplier ids, Object writing) {
        this.replicated = replicated;
        this.ids = ids;
        this.writing = writing;
    }

    StoreId storeId() {
        ReplicationState state = replicated.state();
        return state == null
                ? new StoreId(firstId.updateAndGet(id -> id == 0 ? ids.getAsLong() : id), 0)
                : new StoreId(state.lineage().store(), state.lineage().newest().epoch() - 1);
    }

    void checkLeads() throws NotLeaderException {
        ReplicationState state = replicated.state();
        if (state != null && state.role() != Role.LEADER) {
            throw Standbys.notLeader(state);
        }
    }

    /** Returns the store's lineage, creating it when the first standby connects. */
    Lineage lineage() throws IOException {
        synchronized (writing) {
            ReplicationState state = replicated.state();
            if (state == null) {
                Lineage first = Lineage.begin(storeId().value(), ids.getAsLong());
                state = new ReplicationState(Role.LEADER, ids.getAsLong(), 0, 0, "", first);
                replicated.become(state);
            }
            return state.lineage();
        }
    }

    /** Returns the address of the replaced leader, or empty if there is none or it has been notified. */
    String predecessor() {
        ReplicationState state = replicated.state();
        return state == null ? "" : state.leader();
    }

    void forgetPredecessor() throws IOException {
        synchronized (writing) {
            ReplicationState state = replicated.state();
            if (state != null) {
                replicated.become(state.at(""));
            }
        }
    }

    /**
     * Returns the request that notifies an old leader that it was replaced, which fences it.
     *
     * @param address the address at which the old leader's clients can reach this store
     */
    FetchRequest announcement(String address) throws IOException {
        return DivergenceCheck.announcement(lineage(), address);
    }

    void abdicate(String successor) throws IOException {
        synchronized (writing) {
            ReplicationState state = replicated.state();
            if (state != null && (state.role() == Role.LEADER || (state.isFenced() && !successor.isEmpty()))) {
                replicated.become(state.as(Role.REPLACED).at(successor));
            }
        }
    }
}
