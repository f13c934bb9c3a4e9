package kvstore.cluster.node;

import java.io.IOException;
import kvstore.Limits;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.requests.ClusterLimits;
import kvstore.cluster.requests.RemoteShards;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreRequest;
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
        if (step.hasBegin() && !before.hasState() && !before.getWritten()) {
            return begin(step, member);
        }
        if (step.getKindCase() == RestoreStep.KindCase.KIND_NOT_SET || !RestoreApplier.isRunning(before.getState())) {
            return before;
        }
        if (step.hasLoad()) {
            check(step.getLoad(), before.getSlots(), group == groups.first());
            group.service().requireSpace();
        }
        member.restore(step).join();
        return reply(member);
    }

    private RestoreReply begin(RestoreStep step, GroupMember member) throws IOException {
        member.restore(step).join();
        RestoreReply after = reply(member);
        if (!after.hasState() && !after.getWritten()) {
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
            return (store.restore().hasPlan() ? reply.setState(store.restore()) : reply).build();
        });
    }

    /** Rejects a batch that would overwrite the group's metadata, or that a replica could not apply. */
    private static void check(RestoreBatch load, OwnedSlots slots, boolean isFirstGroup) {
        if (load.getSerializedSize() > Consensus.MAX_ENTRY_BYTES) {
            throw new IllegalArgumentException(
                    "a record of this backup is too large for a log entry; restore the backup"
                            + " with --data: batchBytes=" + load.getSerializedSize());
        }
        boolean isExtension = load.getSource().equals(RestoreApplier.EXTENSION_SOURCE);
        for (Entry entry : load.getEntriesList()) {
            if (!(isExtension ? isFirstGroup && isExtensionRecord(entry) : isKeyOf(slots, entry))) {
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
