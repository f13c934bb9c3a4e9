package kvstore.cluster.requests;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.Forwarder;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.RefusedException;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;

/**
 * Routes requests for shards that have no replica on this node. They go to any replica until a reply has named the
 * leader. Also relays requests through another replica if this node cannot reach a leader. Thread-safe.
 */
public final class RemoteShards {
    /** The first group, whose members are all the nodes. */
    private final GroupMember first;

    private final String self;
    private final Forwarder forwarder;

    /** The addresses of leaders, by group. */
    private final Map<String, String> leaders = new ConcurrentHashMap<>();

    public RemoteShards(GroupMember first, String self, Forwarder forwarder) {
        this.self = self;
        this.first = first;
        this.forwarder = forwarder;
    }

    public static RefusedException notHere(String group) {
        return new RefusedException(
                Reason.UNAVAILABLE,
                "this node has no replica of group " + group + "; its data are moving, so try again");
    }

    /** Adds to a reply the slot range to which its redirect hint applies. */
    public static Reply withSlots(Reply reply, PlacedGroup group) {
        return reply.getSoonerAt().isEmpty()
                ? reply
                : reply.toBuilder()
                        .setFirstSlot(group.getFirstSlot())
                        .setSlots(group.getSlots())
                        .build();
    }

    /**
     * Forwards a request to a replica of the shard.
     *
     * @param placed empty if this node does not know the group
     */
    public void ask(Request request, String group, Optional<PlacedGroup> placed, Consumer<Reply> answer) {
        // A request that names its group was already forwarded, by a node that believes this one to be a replica.
        send(request.getGroup().isEmpty() ? placed.flatMap(this::addressOf) : Optional.empty(), request, group, answer);
    }

    private void send(Optional<String> address, Request request, String group, Consumer<Reply> answer) {
        if (address.isEmpty()) {
            answer.accept(Failures.reply(request.getId(), Failures.of(notHere(group))));
            return;
        }
        String asked = address.get();
        Request marked = request.toBuilder().setGroup(group).build();
        forwarder.passOn(asked, marked, () -> "the node at " + asked + " does not answer", reply -> {
            if (reply.getSoonerAt().isEmpty()) {
                leaders.remove(group, asked);
            } else {
                leaders.put(group, reply.getSoonerAt());
            }
            answer.accept(reply);
        });
    }

    private Optional<String> addressOf(PlacedGroup group) {
        String leader = leaders.get(group.getGroup());
        return leader == null ? anyMember(group) : Optional.of(leader);
    }

    /** Returns whether the connection to a replica of the shard has failed. */
    public boolean hasLostReplica(PlacedGroup group) {
        return otherReplicas(group).stream().anyMatch(forwarder::isLost);
    }

    /** Like {@link #ask}, but prefers a reachable replica to the last known leader. */
    public void relay(Request request, PlacedGroup group, Consumer<Reply> answer) {
        send(anyMember(group), request, group.getGroup(), answer);
    }

    private List<String> otherReplicas(PlacedGroup group) {
        return first.members().stream()
                .filter(node ->
                        !node.getId().equals(self) && group.getNodesList().contains(node.getId()))
                .map(Member::getAddress)
                .toList();
    }

    /** Picks a random replica, preferring those believed to be reachable. */
    private Optional<String> anyMember(PlacedGroup group) {
        List<String> all = otherReplicas(group);
        List<String> there =
                all.stream().filter(address -> !forwarder.isLost(address)).toList();
        List<String> members = there.isEmpty() ? all : there;
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(members.get(ThreadLocalRandom.current().nextInt(members.size())));
    }

    /**
     * Opens a snapshot, trying several replicas in turn. If none succeeds, the client receives a retryable error,
     * because a get would also wait for the next leader.
     */
    public CompletableFuture<Snapshot> snapshot(PlacedGroup group) {
        return snapshot(group, group.getNodesCount());
    }

    private CompletableFuture<Snapshot> snapshot(PlacedGroup group, int attempts) {
        Optional<String> address = addressOf(group);
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(notHere(group.getGroup()));
        }
        String asked = address.get();
        return forwarder.snapshot(asked, group.getGroup(), false).exceptionallyCompose(failure -> {
            leaders.remove(group.getGroup(), asked);
            return attempts > 1
                    ? snapshot(group, attempts - 1)
                    : CompletableFuture.failedFuture(new RefusedException(
                            Reason.UNAVAILABLE,
                            "this scan is blocked by an unavailable shard: " + failure.getMessage()));
        });
    }

    public WatchReceiver.Source watch(WatchRequest request, PlacedGroup group, WatchReceiver receiver) {
        Optional<String> address = anyMember(group);
        if (address.isEmpty()) {
            receiver.fail(Failures.of(notHere(group.getGroup())));
            return WatchReceiver.NOTHING;
        }
        return forwarder.watch(
                address.get(), request.toBuilder().setGroup(group.getGroup()).build(), receiver);
    }
}
