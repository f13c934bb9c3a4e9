package kvstore.cluster.node;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.crossshard.ConsistentSnapshots;
import kvstore.cluster.crossshard.ShardReplica;
import kvstore.cluster.crossshard.Shards;
import kvstore.cluster.group.Timer;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.requests.CallerIdentityService;
import kvstore.cluster.requests.ForwardedGroupName;
import kvstore.cluster.requests.Maintenance;
import kvstore.cluster.requests.RemoteShards;
import kvstore.cluster.scatter.MergedWatch;
import kvstore.cluster.scatter.ScatterGather;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.scatter.WriteSplitter;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.net.Caller;
import kvstore.net.CrossSlotException;
import kvstore.net.Slots;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.link.Features;
import kvstore.net.link.SnapshotGets;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A node's client-facing service, which accepts any request. Before sharding, the first group serves all requests;
 * afterwards each is routed to the shard that owns its key, on this node or another. During sharding, the first group
 * acts as a shard that loses slots with each step. A request based on an outdated slot count is rejected and retried.
 *
 * <p>Thread-safe.
 */
final class ClusterService implements StoreService, Closeable {
    /** A slot count that no group has, so that the request is rejected. */
    private static final int NONE = -1;

    private final HostedGroups groups;
    private final Maintenance maintenance;
    private final RemoteShards others;
    private final Shards shards = new RoutedShards();
    private final ConsistentSnapshots snapshots;
    private final Timer timer;

    /** The cached slot map, rebuilt for each placement. */
    private volatile @Nullable Known known;

    private record Known(Placement placement, SlotMap slots) {}

    ClusterService(HostedGroups groups, NodeResources shared) {
        this.groups = groups;
        this.timer = shared.timer();
        this.snapshots = new ConsistentSnapshots(shards, timer);
        this.maintenance = new Maintenance(
                () -> groups.all().stream().map(HostedGroup::member).toList());
        this.others = new RemoteShards(
                groups.first().member(), groups.first().neighbours().selfId(), shared.forwarder());
        resolveTransactions();
    }

    /** Runs periodically, until the node's timer is closed. */
    private void resolveTransactions() {
        var _ = timer.after(ShardReplica.RESOLVE_INTERVAL_MILLIS, this::resolveTransactions);
        groups.all().forEach(group -> group.service().replica().resolve(shards));
    }

    /** Returns the slot map, or {@code null} if the data is not sharded. */
    @SuppressWarnings("ReferenceEquality") // any change yields a new instance; this runs for every request
    private @Nullable SlotMap slots() {
        Placement placement = groups.placement();
        if (placement.getVersion() == 0) {
            return null;
        }
        Known last = known;
        if (last == null || last.placement != placement) {
            last = new Known(placement, SlotMap.of(placement, groups.first().id()));
            known = last;
        }
        return last.slots;
    }

    @Override
    public StoreService as(Caller caller) {
        return new CallerIdentityService(this, caller, groups.first().member()::clients);
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        String cluster = groups.cluster();
        boolean isNew = !request.getCluster().isEmpty() && !request.getCluster().equals(cluster);
        return groups.first()
                .service()
                .hello(isNew ? request.toBuilder().clearClient().build() : request)
                .thenApply(reply -> reply.toBuilder()
                        .setCluster(cluster)
                        .addAllFeatures(isSharded() ? List.of() : List.of(Features.UNSHARDED))
                        .build());
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        SlotMap slots = slots();
        Map<String, List<Request>> byGroup = new LinkedHashMap<>();
        for (Request request : requests) {
            switch (request.getOperationCase()) {
                case SHARD_CALL -> add(request, request.getGroup(), byGroup);
                case GET, WRITE, SYNC -> {
                    if (ClearWrite.is(request.getWrite())
                            && !ClusterVersion.isNewest(groups.first().member().settings())) {
                        answer.accept(Failures.reply(
                                request.getId(),
                                Failures.of(Reason.UNSUPPORTED, "the cluster version is too low for an atomic flush")));
                    } else if (slots != null && WriteSplitter.needsTwoPhases(request.getWrite(), slots)) {
                        commitAcrossShards(request, slots, answer);
                    } else if (slots == null || !request.getGroup().isEmpty()) {
                        add(request, request.getGroup(), byGroup);
                    } else {
                        divide(request, slots, answer, byGroup);
                    }
                }
                default -> maintenance.run(request, answer);
            }
        }
        byGroup.forEach((group, some) -> ask(group, some, slots, answer));
    }

    /** Routes a write to the leader of its home shard, which coordinates the commit. */
    private void commitAcrossShards(Request request, SlotMap slots, Consumer<Reply> answer) {
        if (request.getWrite().getOneShard()) {
            Exception spans = new CrossSlotException("the keys are in different shards; write them separately");
            answer.accept(Failures.reply(request.getId(), Failures.of(spans)));
        } else {
            PlacedGroup home = WriteSplitter.home(request.getWrite(), slots);
            Consumer<Reply> receiver = reply -> answer.accept(RemoteShards.withSlots(reply, home));
            groups.find(home.getGroup())
                    .ifPresentOrElse(
                            here -> here.service().coordinate(request, shards, receiver),
                            () -> others.ask(request, home.getGroup(), Optional.of(home), receiver));
        }
    }

    private static void add(Request request, String group, Map<String, List<Request>> byGroup) {
        byGroup.computeIfAbsent(group, first -> new ArrayList<>()).add(request);
    }

    /** Routes a request to its shard, and splits it if it spans several. */
    private void divide(Request request, SlotMap slots, Consumer<Reply> answer, Map<String, List<Request>> byGroup) {
        switch (request.getOperationCase()) {
            case GET -> add(request, slots.groupOf(request.getGet().getKey()).getGroup(), byGroup);
            case SYNC -> {
                List<String> all =
                        slots.groups().stream().map(PlacedGroup::getGroup).toList();
                ScatterGather replies = new ScatterGather(request.getId(), all.size(), answer);
                all.forEach(group -> ask(group, List.of(request), slots, replies.of(request)));
            }
            default -> {
                Map<String, Request> parts = WriteSplitter.parts(request, slots);
                if (parts.size() == 1) {
                    parts.forEach((group, part) -> add(part, group, byGroup));
                } else {
                    ScatterGather replies = new ScatterGather(request.getId(), parts.size(), answer);
                    parts.forEach((group, part) -> ask(group, List.of(part), slots, replies.of(part)));
                }
            }
        }
    }

    /** @param group empty for the first group while the data is not sharded */
    private void ask(String group, List<Request> requests, @Nullable SlotMap slots, Consumer<Reply> answer) {
        Optional<PlacedGroup> placed = slots == null ? Optional.empty() : slots.find(group);
        Consumer<Reply> receiver =
                placed.isEmpty() ? answer : reply -> answer.accept(RemoteShards.withSlots(reply, placed.get()));
        Optional<HostedGroup> here = groups.find(group);
        if (here.isPresent()) {
            here.get().service().ask(requests, receiver);
        } else {
            requests.forEach(request -> others.ask(request, group, placed, receiver));
        }
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        SlotMap slots = slots();
        return slots == null
                ? groups.first().service().snapshot(Slots.COUNT, forwarded)
                : snapshots.open(slots, List.of(KeyRange.all()));
    }

    @Override
    public CompletableFuture<Snapshot> transactionSnapshot() {
        SlotMap slots = slots();
        return slots == null ? snapshot(false) : snapshots.openForTransaction();
    }

    @Override
    public CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
        SlotMap slots = slots();
        return slots == null ? snapshot(false) : snapshots.openForScan(slots, range);
    }

    /** Returns the snapshots of this node, which a backup also uses. */
    ConsistentSnapshots snapshots() {
        return snapshots;
    }

    /** Contacts only the shards that own the keys, so that the failure of another shard causes no delay. */
    @Override
    public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        SlotMap slots = slots();
        if (slots == null) {
            SnapshotGets.serve(groups.first().service().snapshot(Slots.COUNT, false), gets, workers, answer);
            return;
        }
        List<KeyRange> keys = gets.stream()
                .map(get -> KeyRange.only(get.getGet().getKey().toByteArray()))
                .toList();
        SnapshotGets.serve(snapshots.open(slots, keys), gets, workers, answer);
    }

    @Override
    public boolean isSharded() {
        return slots() != null;
    }

    @Override
    public CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
        ForwardedGroupName part = ForwardedGroupName.parse(group);
        return groups.find(part.group())
                .map(here -> here.service()
                        .snapshot(part.slots().orElseGet(() -> here.member().slotCount()), forwarded))
                .orElseGet(() -> CompletableFuture.failedFuture(RemoteShards.notHere(group)));
    }

    @Override
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        SlotMap slots = slots();
        if (slots == null || !request.getGroup().isEmpty()) {
            return watch(request, request.getGroup(), slots, client);
        }
        List<PlacedGroup> watched = request.hasKey() ? List.of(slots.groupOf(request.getKey())) : slots.groups();
        List<MergedWatch.Part> parts = new ArrayList<>();
        for (PlacedGroup group : watched) {
            parts.add(new MergedWatch.Part() {
                @Override
                public String group() {
                    return group.getGroup();
                }

                @Override
                public WatchReceiver.Source begin(WatchRequest part, WatchReceiver receiver) {
                    return groups.find(group.getGroup()).isPresent()
                            ? watch(part, group.getGroup(), slots, receiver)
                            : others.watch(part, group, receiver);
                }
            });
        }
        return MergedWatch.begin(request, parts, client);
    }

    /** @param slots the slot map on which the client's watch is based */
    private WatchReceiver.Source watch(
            WatchRequest request, String group, @Nullable SlotMap slots, WatchReceiver client) {
        Optional<HostedGroup> here = groups.find(group);
        if (here.isEmpty()) {
            client.fail(Failures.of(RemoteShards.notHere(group)));
            return WatchReceiver.NOTHING;
        }
        int count = slots == null
                ? Slots.COUNT
                : slots.find(here.get().id()).map(PlacedGroup::getSlots).orElse(NONE);
        return here.get().service().watch(request, count, client);
    }

    @Override
    public void close() {
        maintenance.close();
    }

    /**
     * Reaches the shards' leaders by the same routes as the requests of clients. A client can switch nodes if a link is
     * broken, but a coordinator cannot, so its calls, which are idempotent, are repeated through another replica.
     */
    private final class RoutedShards implements Shards {

        @Override
        public SlotMap slots() {
            return Objects.requireNonNull(ClusterService.this.slots(), "the data is not sharded");
        }

        @Override
        public String firstGroup() {
            return groups.first().id();
        }

        @Override
        public CompletableFuture<ShardResult> call(String group, ShardCall call) {
            CompletableFuture<ShardResult> result = new CompletableFuture<>();
            Request request =
                    Request.newBuilder().setShardCall(call.toByteString()).build();
            askOrRelay(group, request, reply -> {
                try {
                    if (reply.hasFailure()) {
                        result.completeExceptionally(Failures.exception(reply.getFailure()));
                    } else {
                        result.complete(ShardResult.parseFrom(reply.getShardResult()));
                    }
                } catch (InvalidProtocolBufferException e) {
                    result.completeExceptionally(e);
                }
            });
            return result;
        }

        private void askOrRelay(String group, Request request, Consumer<Reply> answer) {
            Optional<SlotMap> slots = Optional.ofNullable(ClusterService.this.slots());
            ask(
                    group,
                    List.of(request),
                    slots.orElse(null),
                    reply -> slots.filter(known -> reply.getFailure().getReason() == Reason.UNAVAILABLE)
                            .flatMap(known -> known.find(group))
                            .filter(this::mayBeCutOff)
                            .ifPresentOrElse(
                                    shard -> others.relay(request, shard, answer), () -> answer.accept(reply)));
        }

        private boolean mayBeCutOff(PlacedGroup shard) {
            return groups.find(shard.getGroup())
                    .map(HostedGroup::member)
                    .map(here -> !here.leads() && (here.leader().isEmpty() || others.hasLostReplica(shard)))
                    .orElseGet(() -> others.hasLostReplica(shard));
        }

        @Override
        public CompletableFuture<Snapshot> open(PlacedGroup shard) {
            return groups.find(shard.getGroup())
                    .map(here -> here.service()
                            .snapshot(shard.getSlots(), false)
                            .exceptionallyCompose(failure ->
                                    mayBeCutOff(shard) && !shard.getGroup().equals(firstGroup())
                                            ? others.snapshot(shard)
                                            : CompletableFuture.failedFuture(failure)))
                    .orElseGet(() -> others.snapshot(shard));
        }
    }
}
