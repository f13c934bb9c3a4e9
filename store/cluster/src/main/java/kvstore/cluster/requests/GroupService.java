package kvstore.cluster.requests;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import kvstore.Snapshot;
import kvstore.cluster.crossshard.ShardReplica;
import kvstore.cluster.crossshard.Shards;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.Forwarder;
import kvstore.cluster.peers.Neighbours;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.peers.QuorumDiagnosis;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.cluster.v1.ShardCall;
import kvstore.consensus.NotProposedException;
import kvstore.net.CrossSlotException;
import kvstore.net.RefusedException;
import kvstore.net.Slots;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Features;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.SoftwareVersion;
import kvstore.net.link.Successors;
import kvstore.net.store.LatencyAverage;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Sync;
import kvstore.net.v1.WatchRequest;
import kvstore.net.v1.Write;
import kvstore.net.watches.Watches;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests for one group on any of its replicas. Only the leader knows immediately what is committed, so
 * followers forward requests to it. The reply names the leader, and the client sends later requests there.
 *
 * <p>Thread-safe.
 */
public final class GroupService implements Closeable {
    private static final List<String> FEATURES = List.of("conditions", "ttl", "watch", ReadConditions.FEATURE);

    private final GroupMember member;
    private final Neighbours neighbours;
    private final QuorumDiagnosis quorum;
    private final DiskSpaceGuard disks;
    private final ShardReplica replica;
    private final Watches watches;
    private final Forwarder forwarder;
    private final Executor readers;
    private final InlineReads pointReads;

    /** The group ID put into forwarded requests, so that the leader need not route them again. */
    private final String group;

    /** @param group empty for the cluster's first group, which every node replicates */
    public GroupService(
            GroupMember member,
            String group,
            Neighbours neighbours,
            QuorumDiagnosis quorum,
            DiskSpaceGuard disks,
            NodeResources shared) {
        this.disks = disks;
        this.member = member;
        this.group = group;
        this.neighbours = neighbours;
        this.quorum = quorum;
        this.replica = new ShardReplica(member, shared.timer(), disks::refusalOf);
        this.forwarder = shared.forwarder();
        this.readers = shared.readers();
        this.pointReads = new InlineReads(new LatencyAverage(), readers);
        this.watches =
                new Watches(new WatchedGroup(member, neighbours.freshness()), ClusterLimits.MAX_KEY_BYTES, readers);
    }

    /** As {@link StoreService#hello}. */
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        Optional<Member> leader = member.leader();
        if (request.getClient() != 0) {
            return CompletableFuture.completedFuture(hello(request.getClient(), false));
        }
        CompletableFuture<HelloReply> reply;
        // Only the leader, which has just applied a log entry, knows that the etcd API has not been enabled.
        if (member.leads()) {
            reply = member.newClient().thenApply(id -> hello(id, !Settings.hasExtension(member.settings())));
        } else if (leader.isPresent() && !request.getForwarded()) {
            reply = forwarder.hello(leader.get().getAddress(), request).thenCompose(this::helloAfter);
        } else {
            reply = CompletableFuture.failedFuture(new NotProposedException("this node does not lead"));
        }
        return reply.exceptionally(failure -> {
            throw new CompletionException(new RefusedException(Reason.UNAVAILABLE, why()));
        });
    }

    private CompletableFuture<HelloReply> helloAfter(HelloReply ofLeader) {
        return ofLeader.hasFailure()
                ? CompletableFuture.failedFuture(
                        new NotProposedException(ofLeader.getFailure().getMessage()))
                : CompletableFuture.completedFuture(
                        hello(ofLeader.getClient(), ofLeader.getFeaturesList().contains(Features.NO_ETCD)));
    }

    private HelloReply hello(long client, boolean lacksEtcd) {
        return HelloReply.newBuilder()
                .setServerSoftware(SoftwareVersion.VERSION)
                .setEngine("cluster")
                .setClient(client)
                .setMaxKeyBytes(ClusterLimits.MAX_KEY_BYTES)
                .setMaxValueBytes(ClusterLimits.MAX_VALUE_BYTES)
                .setMaxWriteBytes(ClusterLimits.MAX_WRITE_BYTES)
                .addAllFeatures(FEATURES)
                .addAllFeatures(lacksEtcd ? List.of(Features.NO_ETCD) : List.of())
                .addAllAddresses(
                        member.members().stream().map(Member::getAddress).toList())
                .build();
    }

    /** As {@link StoreService#ask}. */
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        List<Request> gets = new ArrayList<>();
        List<Request> writes = new ArrayList<>();
        for (Request request : requests) {
            switch (request.getOperationCase()) {
                case GET -> {
                    if (!maybeStale(request, answer)) {
                        gets.add(request);
                    }
                }
                case WRITE -> {
                    if (isPossible(request, answer)) {
                        writes.add(request);
                    }
                }
                case SYNC -> sync(request, answer);
                case SHARD_CALL -> serve(request, answer);
                default ->
                    throw new IllegalArgumentException("not about the data of a group: " + request.getOperationCase());
            }
        }
        if (!gets.isEmpty() && member.leads()) {
            Callbacks.whenDone(
                    member.fresh(), (fresh, failure) -> pointReads.runAll(gets, get -> get(get, failure, answer)));
        } else {
            gets.forEach(get -> passOn(get, answer));
        }
        if (!writes.isEmpty()) {
            write(writes, answer);
        }
    }

    /** Serves a stale read from the local replica if it meets the client's staleness bound. Returns whether it did. */
    private boolean maybeStale(Request request, Consumer<Reply> answer) {
        long allowed = request.getGet().getMaxStalenessMillis();
        if (allowed == 0 || (member.health() != ReplicaHealth.INTACT && neighbours.hasIntactPeer())) {
            return false;
        }
        long staleness =
                neighbours.freshness().staleness().map(Duration::toMillis).orElse(Long.MAX_VALUE);
        boolean fresh =
                staleness < allowed && !replica.isLocked(request.getGet().getKey());
        if (fresh) {
            readers.execute(() -> answer.accept(found(request, staleness + 1)));
        }
        return fresh;
    }

    private void get(Request request, @Nullable Throwable stale, Consumer<Reply> answer) {
        if (stale == null && replica.isLocked(request.getGet().getKey())) {
            CompletableFuture<Void> unlocked =
                    replica.awaitUnlocked(request.getGet().getKey());
            answer(request, unlocked.thenApplyAsync(done -> found(request, 0), readers), reply -> reply, answer);
        } else {
            answer.accept(stale == null ? found(request, 0) : failed(request, stale));
        }
    }

    private void serve(Request request, Consumer<Reply> answer) {
        if (!member.leads()) {
            passOn(request, answer);
            return;
        }
        try {
            answer(
                    request,
                    replica.serve(ShardCall.parseFrom(request.getShardCall())),
                    result -> Reply.newBuilder()
                            .setId(request.getId())
                            .setShardResult(result.toByteString())
                            .build(),
                    answer);
        } catch (InvalidProtocolBufferException e) {
            answer.accept(Failures.reply(request.getId(), Failures.of(e)));
        }
    }

    /** Commits a write that spans shards, and whose first key belongs to this one. */
    public void coordinate(Request request, Shards shards, Consumer<Reply> answer) {
        if (!member.leads()) {
            passOn(request, answer);
        } else if (isPossible(request, answer)) {
            CompletableFuture<Outcome> committed = replica.commit(request.getWrite(), shards);
            answer(request, committed, outcome -> Acknowledgement.of(request, outcome), answer);
        }
    }

    /** Returns this replica's part in the transactions and snapshots that span shards. */
    public ShardReplica replica() {
        return replica;
    }

    private Reply found(Request request, long stalenessMillis) {
        try {
            Found stored = member.get(request.getGet().getKey());
            Found found = request.getGet().getWithoutValue() ? StoreService.withoutValue(stored) : stored;
            if (request.getGet().getWithStamp()) {
                found = found.toBuilder()
                        .setStamp(member.history().stamp(request.getGet().getKey()))
                        .build();
            }
            return Reply.newBuilder()
                    .setId(request.getId())
                    .setFound(
                            stalenessMillis == 0
                                    ? found
                                    : found.toBuilder()
                                            .setStalenessMillis(stalenessMillis)
                                            .build())
                    .build();
        } catch (IOException | RuntimeException e) {
            return Failures.reply(request.getId(), Failures.of(e));
        }
    }

    /** Needs no fsync, because every acknowledged write is already durable on a quorum. */
    private void sync(Request request, Consumer<Reply> answer) {
        if (member.leads()) {
            Sync sync = request.getSync();
            CompletableFuture<Void> barrier =
                    sync.getFollower().isEmpty() ? member.fresh() : member.freshFor(sync.getFollower(), sync.getTerm());
            answer(request, barrier, fresh -> synced(request), answer);
        } else {
            passOn(request, answer);
        }
    }

    /** A follower gets the read index, so that it can serve a linearizable read from its own replica. */
    private Reply synced(Request request) {
        Reply.Builder reply = Reply.newBuilder().setId(request.getId());
        if (request.getForwarded()) {
            reply.setLogIndex(Math.max(0, member.applied()));
            member.announceCommits();
        }
        return reply.build();
    }

    private void passOn(Request request, Consumer<Reply> answer) {
        Optional<Member> leader = member.leader();
        if (leader.isEmpty() || request.getForwarded()) {
            answer.accept(Failures.reply(request.getId(), Failures.of(Reason.UNAVAILABLE, why())));
            return;
        }
        Request marked = request.toBuilder()
                .setGroup(groupAsked(request))
                .setForwarded(true)
                .build();
        forwarder.passOn(leader.get().getAddress(), marked, this::why, answer);
    }

    /** Names the first group only if the leader might otherwise route the request to another shard. */
    private String groupAsked(Request request) {
        boolean isRouted =
                member.placement().getVersion() > 0 || !request.getGroup().isEmpty();
        return group.isEmpty() && isRouted ? member.group() : group;
    }

    private <T extends @Nullable Object> void answer(
            Request request, CompletableFuture<T> result, Function<T, Reply> reply, Consumer<Reply> answer) {
        Callbacks.whenDone(
                result,
                (value, failure) -> answer.accept(failure == null ? reply.apply(value) : failed(request, failure)));
    }

    /** Validates a write. If it is too large, for example, sends the error reply and returns false. */
    private boolean isPossible(Request request, Consumer<Reply> answer) {
        Failure rejection = rejectionOf(request.getWrite());
        if (rejection != null) {
            answer.accept(Failures.reply(request.getId(), rejection));
        }
        return rejection == null;
    }

    private @Nullable Failure rejectionOf(Write write) {
        if (member.isRestoring()) {
            return Failures.of(RestoreApplier.unavailable());
        }
        Failure noRoom = disks.refusalOf(write);
        if (noRoom != null && member.leads()) {
            return noRoom;
        }
        try {
            ClusterLimits.check(write);
            DamagedLeader.requireApplicable(write, member);
            return null;
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException e) {
            return Failures.of(e);
        }
    }

    /** Throws the error that a put would get because the disks are full. */
    public void requireSpace() throws RefusedException {
        disks.requireSpace();
    }

    private void write(List<Request> requests, Consumer<Reply> answer) {
        if (!member.leads()) {
            requests.forEach(request -> passOn(request, answer));
            return;
        }
        writeAlone(
                requests.stream()
                        .filter(request -> request.getSuccessorsCount() == 0)
                        .toList(),
                answer);
        for (Request request : requests) {
            if (request.getSuccessorsCount() > 0) {
                List<Write> successors = Successors.of(request, write -> rejectionOf(write) == null);
                answer(
                        request,
                        replica.writeTogether(request.getWrite(), successors),
                        outcomes -> Acknowledgement.withSuccessors(request, outcomes),
                        answer);
            }
        }
    }

    private void writeAlone(List<Request> requests, Consumer<Reply> answer) {
        if (requests.isEmpty()) {
            return;
        }
        List<CompletableFuture<Outcome>> outcomes =
                replica.write(requests.stream().map(Request::getWrite).toList());
        for (int i = 0; i < requests.size(); i++) {
            Request request = requests.get(i);
            answer(request, outcomes.get(i), outcome -> Acknowledgement.of(request, outcome), answer);
        }
    }

    private Reply failed(Request request, Throwable failure) {
        Throwable cause = Failures.unwrap(failure);
        return cause instanceof RefusedException || cause instanceof CrossSlotException
                ? Failures.reply(request.getId(), Failures.of(cause))
                : Forwarder.unanswered(request, failure, why());
    }

    private String why() {
        return quorum.describe();
    }

    /**
     * As {@link StoreService#snapshot}.
     *
     * @param slots the group's slot count as the caller knows it; the call fails if slots have moved to other shards
     */
    public CompletableFuture<Snapshot> snapshot(int slots, boolean forwarded) {
        Optional<Member> leader = member.leader();
        if (member.leads()) {
            return member.fresh().thenCompose(fresh -> localSnapshot(slots)).exceptionallyCompose(this::unavailable);
        }
        boolean isPart = group.isEmpty() && slots < Slots.COUNT;
        String asked = isPart ? new ForwardedGroupName(member.group(), Optional.of(slots)).toString() : group;
        return leader.isPresent() && !forwarded
                ? forwarder.snapshot(leader.get().getAddress(), asked, true).exceptionallyCompose(this::unavailable)
                : unavailable(new NotProposedException("this node does not lead"));
    }

    /**
     * As {@link StoreService#watch}.
     *
     * @param slots the group's slot count as the client knows it
     */
    public WatchReceiver.Source watch(WatchRequest request, int slots, WatchReceiver client) {
        return watches.watch(request, slots, client);
    }

    /** Every transaction begins here, so the snapshot is taken on the calling thread unless that needs the disk. */
    private CompletableFuture<Snapshot> localSnapshot(int slots) {
        try {
            Optional<GroupSnapshot> taken = member.use(store -> Optional.ofNullable(store.trySnapshot()));
            return taken.isPresent()
                    ? CompletableFuture.completedFuture(forClient(taken.get(), slots))
                    : CompletableFuture.supplyAsync(() -> snapshot(slots), readers);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Snapshot snapshot(int slots) {
        try {
            return forClient(member.use(GroupStore::snapshot), slots);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private Snapshot forClient(GroupSnapshot taken, int slots) throws IOException {
        if (taken.slotCount() != slots) {
            taken.close();
            throw GroupStore.moved();
        }
        return taken.withTtlsFrom(member.ttlClockMillis());
    }

    private <T> CompletableFuture<T> unavailable(Throwable cause) {
        RefusedException refused =
                member.isRestoring() ? RestoreApplier.unavailable() : new RefusedException(Reason.UNAVAILABLE, why());
        refused.initCause(cause);
        return CompletableFuture.failedFuture(refused);
    }

    /** Returns the interface for the server of the extension. Meant for the cluster's first group. */
    public ExtensionHost extensionHost() {
        return new ExtensionHost(member, neighbours.selfId(), this, forwarder, disks);
    }

    @Override
    public void close() {
        watches.close();
    }
}
