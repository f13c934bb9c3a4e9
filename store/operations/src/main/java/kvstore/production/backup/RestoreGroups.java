package kvstore.production.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.RestorePhase;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.RestoreCommit;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.production.settings.SettingsClient;

/**
 * Moves all groups of a cluster from one {@link RestorePhase} to the next. The first group decides which restore runs,
 * and whether it is committed or abandoned. Every method can be repeated after an interruption.
 *
 * <p>Not thread-safe.
 */
final class RestoreGroups {
    private final RestoreTarget target;
    private final String firstGroup;
    private final RestoreReply first;

    RestoreGroups(RestoreTarget target) throws IOException {
        List<NodeStatus> nodes = target.statuses();
        ClusterVersion.requireSupported(nodes);
        this.target = target;
        this.firstGroup = nodes.get(0).getGroups(0).getGroup();
        this.first = target.read(firstGroup);
    }

    /** Returns the state of the first group when this object was created. */
    RestoreReply first() {
        return first;
    }

    /** Returns the error for a command whose step did not apply because of a concurrent command. */
    static IllegalArgumentException overtaken() {
        return new IllegalArgumentException("another 'kv restore' has continued or abandoned this restore; when that"
                + " command has ended, 'kv cluster status' shows whether to run this one again");
    }

    boolean isEmpty() throws IOException {
        boolean isEmpty = !first.getWritten();
        for (PlacedGroup shard : first.getPlacement().getGroupsList()) {
            isEmpty = isEmpty && !target.read(shard.getGroup()).getWritten();
        }
        return isEmpty;
    }

    /** Each group checks again when it begins. This check keeps a mistaken command from pausing a cluster in use. */
    void requireEmpty() throws IOException {
        if (!isEmpty()) {
            throw hasData();
        }
    }

    private static IllegalArgumentException hasData() {
        return new IllegalArgumentException("nothing was restored, because this cluster has or had keys, or has a"
                + " lease; create a new cluster with 'kv node --new --for-restore', which keeps clients away");
    }

    /** Begins in every group, or in none. Returns their states, starting with the first group. */
    Map<String, RestoreReply> begin(RestorePlan plan) throws IOException {
        Map<String, RestoreReply> begun = new LinkedHashMap<>();
        List<String> groups = new ArrayList<>(List.of(firstGroup));
        for (int i = 0; i < groups.size(); i++) {
            String group = groups.get(i);
            RestoreReply reply = target.apply(group, step(plan).setBegin(plan));
            RestoreState found = reply.getState();
            if (i > 0 && found.hasPlan() && found.getPlan().getAttempt() < plan.getAttempt()) {
                // An interrupted command has abandoned that attempt in the first group only.
                var _ = target.apply(group, RestoreStep.newBuilder().setAbandonBelow(plan.getAttempt()));
                reply = target.apply(group, step(plan).setBegin(plan));
            }
            if (!reply.getState().hasPlan() && reply.getWritten()) { // a client has written since the check
                for (String earlier : firstLast(begun)) {
                    var _ = target.apply(earlier, step(plan).setCancel(true));
                }
                throw hasData();
            }
            if (!reply.getState().getPlan().equals(plan)) {
                throw overtaken();
            }
            begun.put(group, reply);
            // Only the first group has a placement, whose shards cannot change once it has begun.
            reply.getPlacement().getGroupsList().forEach(shard -> groups.add(shard.getGroup()));
        }
        return begun;
    }

    /** Returns whether the restore is still loading keys. 0.7.0 opened shards without a commit. */
    static boolean canAbandon(Map<String, RestoreReply> begun) {
        return begun.values().stream()
                .map(RestoreReply::getState)
                .noneMatch(state -> state.getCommitted() || state.getFinished());
    }

    /**
     * Adds the users and limits that the cluster lacks, unless an earlier run has. The cluster keeps its own, which were
     * chosen for its hardware and may include the caller's login. Returns the names of those that differ.
     */
    List<String> commit(RestorePlan plan, Map<String, ByteString> settings) throws IOException {
        RestoreCommit.Builder commit = RestoreCommit.newBuilder();
        if (plan.getAttempt() > 0 || first.getState().getPositionsCount() == 0) { // 0.7.0 copied them before any key
            commit.putAllSettings(settings);
        }
        RestoreState state =
                target.apply(firstGroup, step(plan).setCommit(commit)).getState();
        if (!state.getPlan().equals(plan)) {
            throw overtaken();
        }
        // A node must know the users before it serves their keys.
        Map<String, ByteString> own = target.call(firstGroup, node -> {
            SettingsClient client = new SettingsClient(node);
            client.awaitAllNodes();
            return client.all();
        });
        return settings.entrySet().stream()
                .filter(setting -> !setting.getValue().equals(own.get(setting.getKey())))
                .map(Map.Entry::getKey)
                .filter(name -> !name.equals(Settings.FORMAT))
                .toList();
    }

    /** Opens the groups to clients, and returns their number of keys. */
    long open(Map<String, RestoreReply> begun, RestoreOpening opening) throws IOException {
        RestorePlan plan = begun.values().iterator().next().getState().getPlan();
        long keys = 0;
        for (String group : firstLast(begun)) {
            RestoreOpening own = group.equals(firstGroup)
                    ? opening
                    : opening.toBuilder().clearExtension().build();
            RestoreState state = target.apply(group, step(plan).setOpen(own)).getState();
            if (!state.getFinished()) {
                throw overtaken();
            }
            // Shards that were split off after the restore have inherited the count of the first group.
            keys = group.equals(firstGroup) && state.getKeys() > 0 ? state.getKeys() : keys + state.getKeys();
        }
        return keys;
    }

    /** As {@link ClusterRestore#abandon}. */
    void abandon(Consumer<String> beforeDeleting) throws IOException {
        RestoreState state = first.getState();
        if (RestorePhase.of(state) == RestorePhase.SERVING) {
            throw new IllegalArgumentException(
                    "nothing was changed, because this cluster serves clients, and has no unfinished restore");
        }
        long next = state.getMinAttempt();
        if (state.hasPlan()) {
            if (!canAbandon(begin(state.getPlan()))) { // also closes the shards that an interrupted command left open
                throw tooLate(state.getPlan());
            }
            beforeDeleting.accept(state.getPlan().getBackupName());
            next = state.getPlan().getAttempt() + 1;
        }
        RestoreReply decided = target.apply(firstGroup, RestoreStep.newBuilder().setAbandonBelow(next));
        if (decided.getState().hasPlan()) {
            throw decided.getState().getCommitted() ? tooLate(decided.getState().getPlan()) : overtaken();
        }
        for (PlacedGroup shard : decided.getPlacement().getGroupsList()) {
            var _ = target.apply(shard.getGroup(), RestoreStep.newBuilder().setAbandonBelow(next));
        }
    }

    private static IllegalArgumentException tooLate(RestorePlan plan) {
        return new IllegalArgumentException("nothing was changed, because the cluster has all keys of "
                + plan.getBackupName() + ", and may have served clients; repeat that restore to complete it");
    }

    private static RestoreStep.Builder step(RestorePlan plan) {
        return RestoreStep.newBuilder().setId(plan.getId());
    }

    private static List<String> firstLast(Map<String, RestoreReply> groups) {
        List<String> order = new ArrayList<>(groups.keySet());
        Collections.reverse(order);
        return order;
    }
}
