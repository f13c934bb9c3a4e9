package kvstore.cluster.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kvstore.Limits;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.requests.ClusterLimits;
import kvstore.cluster.requests.RemoteShards;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestoreCommit;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.consensus.Consensus;
import kvstore.net.Slots;
import kvstore.net.v1.Entry;

/**
 * Validates the steps of a restore, and proposes them on the leader of their group.
 *
 * <p><b>Threads.</b> Thread-safe; the methods block.
 */
final class RestoreService {
    private final HostedGroups groups;

    RestoreService(HostedGroups groups) {
        this.groups = groups;
    }

    RestoreReply run(RestoreRequest request) throws IOException {
        HostedGroup group = groups.find(request.getGroup()).orElseThrow(() -> RemoteShards.notHere(request.getGroup()));
        return group.leader()
                .run(
                        "cannot restore",
                        request.getForwarded(),
                        () -> runAsLeader(request.getStep(), group),
                        leading -> leading.restore(
                                request.toBuilder().setForwarded(true).build()));
    }

    private RestoreReply runAsLeader(RestoreStep step, HostedGroup group) throws IOException {
        GroupMember member = group.member();
        member.fresh().join();
        RestoreReply before = reply(member);
        if (step.hasBegin()) {
            return before.getState().hasPlan() || before.getWritten() ? before : begin(step, member);
        }
        if (step.getKindCase() == RestoreStep.KindCase.KIND_NOT_SET || !RestoreApplier.isClosed(before.getState())) {
            return before;
        }
        boolean isFirstGroup = group == groups.first();
        switch (step.getKindCase()) {
            case LOAD -> {
                check(step.getLoad(), before.getSlots(), isFirstGroup);
                group.service().requireSpace();
            }
            case COMMIT -> check(step.getCommit(), isFirstGroup);
            case OPEN -> checkRecords(step.getOpen().getExtensionList(), isFirstGroup);
            default -> {}
        }
        return propose(step, member);
    }

    private static RestoreReply propose(RestoreStep step, GroupMember member) throws IOException {
        member.restore(step).join();
        return reply(member);
    }

    private static RestoreReply begin(RestoreStep step, GroupMember member) throws IOException {
        RestoreReply after = propose(step, member);
        boolean isAbandoned = step.getBegin().getAttempt() < after.getState().getMinAttempt();
        if (!after.getState().hasPlan() && !after.getWritten() && !isAbandoned) {
            throw new IOException("the cluster is being sharded, or a transaction is in progress; try again when"
                    + " 'kv cluster balance' has finished and the clients are stopped");
        }
        return after;
    }

    private static RestoreReply reply(GroupMember member) throws IOException {
        return member.use(store -> {
            RestoreReply.Builder reply = RestoreReply.newBuilder()
                    .setWritten(store.hasBeenWritten())
                    .setSlots(store.slots())
                    .setPlacement(store.placement());
            RestoreState state = store.restore();
            return (state.equals(RestoreState.getDefaultInstance()) ? reply : reply.setState(state)).build();
        });
    }

    /** Rejects settings that describe the nodes of another cluster, or that a replica could not apply. */
    private static void check(RestoreCommit commit, boolean isFirstGroup) throws IOException {
        for (Map.Entry<String, ByteString> setting : commit.getSettingsMap().entrySet()) {
            if (isFirstGroup
                    && setting.equals(Map.entry(Settings.FORMAT, Settings.formatValue(Settings.UPGRADED_EXTENSION)))) {
                var _ = Extension.load(); // without it, applying the new format would stop this node
            } else if (!isFirstGroup || ClusterVersion.isSetting(setting.getKey())) {
                throw new IllegalArgumentException("a restore cannot change this setting: name=" + setting.getKey());
            }
        }
    }

    /** Rejects a batch that would overwrite the group's metadata, or that a replica could not apply. */
    private static void check(RestoreBatch load, OwnedSlots slots, boolean isFirstGroup) {
        if (load.getSerializedSize() > Consensus.MAX_ENTRY_BYTES) {
            throw new IllegalArgumentException(
                    "a record of this backup is too large for a log entry; restore the backup"
                            + " with --data: batchBytes=" + load.getSerializedSize());
        }
        if (load.getSource().equals(RestoreApplier.EXTENSION_SOURCE)) {
            checkRecords(load.getEntriesList(), isFirstGroup);
        } else {
            requireAll(load.getEntriesList(), entry -> isKeyOf(slots, entry));
        }
    }

    private static void checkRecords(List<Entry> records, boolean isFirstGroup) {
        requireAll(records, entry -> isFirstGroup && isExtensionRecord(entry));
    }

    private static void requireAll(List<Entry> entries, Predicate<Entry> isValid) {
        for (Entry entry : entries) {
            if (!isValid.test(entry)) {
                throw new IllegalArgumentException(
                        "a batch of a restore has an entry that this group cannot store: key="
                                + Slots.text(entry.getKey()));
            }
        }
    }

    private static boolean isExtensionRecord(Entry entry) {
        int keyBytes = entry.getKey().size();
        return keyBytes > 1
                && keyBytes <= Limits.MAX_KEY_BYTES
                && entry.getKey().byteAt(0) == Extension.PREFIX;
    }

    private static boolean isKeyOf(OwnedSlots slots, Entry entry) {
        int offset = Slots.of(entry.getKey()) - slots.getFirstSlot();
        return offset >= 0
                && offset < slots.getSlots()
                && !entry.getKey().isEmpty()
                && entry.getKey().size() <= ClusterLimits.MAX_KEY_BYTES
                && entry.getTtlMillis() >= 0;
    }
}
