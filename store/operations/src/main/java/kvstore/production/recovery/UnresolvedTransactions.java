package kvstore.production.recovery;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.LockTable;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Participant;
import kvstore.cluster.v1.Prepared;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.Resolve;
import kvstore.cluster.v1.Step;
import kvstore.net.v1.Change;

/**
 * The two-phase commits that were in progress in the replicas selected for a recovery. A prepared part is applied if
 * the decision to commit it survives. Any other part is discarded. Its transaction may nevertheless have committed,
 * because the decision may have been on a lost node.
 */
public final class UnresolvedTransactions {
    /** By group. */
    private final Map<String, Replica> replicas = new LinkedHashMap<>();

    private record Replica(long lastIndex, List<Prepared> parts, List<Decision> decisions) {}

    /**
     * A transaction of which the recovered data may have only some parts.
     *
     * @param keys the keys whose changes are discarded
     * @param lostShards the number of shards whose part is in none of the logs, so that its keys are unknown
     */
    public record Incomplete(List<ByteString> keys, int lostShards) {
        public Incomplete {
            keys = List.copyOf(keys);
        }

        /** Returns whether the discarded change deletes all keys. No other change has an empty key. */
        public boolean isFlush() {
            return keys.contains(ByteString.EMPTY);
        }
    }

    UnresolvedTransactions() {}

    /** Records the selected replica of a group, in place of any earlier one. */
    void select(String group, GroupStore store, long lastIndex) {
        replicas.put(
                group,
                new Replica(
                        lastIndex,
                        LockTable.of(store).prepared(),
                        LockTable.of(store).decisions()));
    }

    /** Returns the transactions that may be half applied after the recovery. */
    public List<Incomplete> incomplete() {
        Map<Attempt, List<ByteString>> discarded = new LinkedHashMap<>();
        List<Incomplete> all = new ArrayList<>();
        replicas.forEach((group, replica) -> {
            for (Prepared part : replica.parts) {
                if (!isCommitted(group, part) && part.getPart().getChangesCount() > 0) {
                    discarded
                            .computeIfAbsent(part.getAttempt(), first -> new ArrayList<>())
                            .addAll(part.getPart().getChangesList().stream()
                                    .map(Change::getKey)
                                    .toList());
                }
            }
            for (Decision decision : replica.decisions) {
                int lost = (int) decision.getParticipantsList().stream()
                        .filter(this::isLost)
                        .count();
                if (lost > 0) {
                    all.add(new Incomplete(List.of(), lost));
                }
            }
        });
        discarded.values().forEach(keys -> all.add(new Incomplete(keys, 0)));
        return all;
    }

    private boolean isCommitted(String group, Prepared part) {
        Replica home = replicas.get(part.getAttempt().getHome());
        Participant participant = Participant.newBuilder()
                .setGroup(group)
                .setIndex(part.getIndex())
                .build();
        return home != null
                && home.decisions.stream()
                        .anyMatch(decision -> decision.getAttempt().equals(part.getAttempt())
                                && decision.getParticipantsList().contains(participant));
    }

    private boolean isLost(Participant participant) {
        Replica replica = replicas.get(participant.getGroup());
        return replica == null || replica.lastIndex < participant.getIndex();
    }

    /** Applies the committed parts to a temporary copy of a group's selected replica, as its next log entry. */
    void complete(String group, GroupStore store) throws IOException {
        LogEntry.Builder entry = LogEntry.newBuilder();
        for (Prepared part : LockTable.of(store).prepared()) {
            if (isCommitted(group, part)) {
                Resolve.Builder commit =
                        Resolve.newBuilder().setAttempt(part.getAttempt()).setCommitIndex(part.getIndex());
                entry.addWrites(Steps.of(Step.newBuilder().setResolve(commit)));
            }
        }
        if (entry.getWritesCount() > 0) {
            Progress last = store.progress();
            store.apply(last.getTerm(), last.getIndex() + 1, entry.build());
        }
    }
}
