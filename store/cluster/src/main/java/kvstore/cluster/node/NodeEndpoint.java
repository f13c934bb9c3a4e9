package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.CATCH_UP_TIMEOUT;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.ForeignKeys;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.RemovalBlockedException;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.peers.PacedReceiver;
import kvstore.cluster.peers.SnapshotTransfer;
import kvstore.cluster.placement.Balancer;
import kvstore.cluster.placement.LeadershipTransfer;
import kvstore.cluster.requests.CallerIdentityService;
import kvstore.cluster.state.RestorePhase;
import kvstore.cluster.v1.BackUpRequest;
import kvstore.cluster.v1.BalanceReply;
import kvstore.cluster.v1.BalanceRequest;
import kvstore.cluster.v1.BeginCutReply;
import kvstore.cluster.v1.BeginCutRequest;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.CutOffReply;
import kvstore.cluster.v1.CutOffRequest;
import kvstore.cluster.v1.EndCutReply;
import kvstore.cluster.v1.EndCutRequest;
import kvstore.cluster.v1.FetchStateRequest;
import kvstore.cluster.v1.GetSettingsRequest;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.KnownFile;
import kvstore.cluster.v1.LeaveRequest;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.NoteBackupReply;
import kvstore.cluster.v1.NoteBackupRequest;
import kvstore.cluster.v1.ReadIndexReply;
import kvstore.cluster.v1.ReadIndexRequest;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.cluster.v1.SettingsReply;
import kvstore.cluster.v1.StateChunk;
import kvstore.cluster.v1.StatusRequest;
import kvstore.cluster.v1.TakeChecksumReply;
import kvstore.cluster.v1.TakeChecksumRequest;
import kvstore.io.Disk;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.link.Authentication;
import kvstore.net.link.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC service for calls from other nodes and from operators. */
final class NodeEndpoint extends NodeGrpc.NodeImplBase implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEndpoint.class);
    private static final Executor SLOW_WORK = BackgroundThreads.named("kvstore-node");

    /** Sentinel for "no minimum log index", since a new group may have no entries yet. */
    private static final long NO_ENTRY = -1;

    /** The peers' open probe streams, which the peers never close themselves. */
    private final Set<StreamObserver<ConfirmReply>> askers = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    private final HostedGroups groups;
    private final Balancer balancer;
    private final LeadershipTransfer leadership;
    private final StatusReport status;
    private final Disk disk;
    private final FaultInjection experiments;
    private final ClusterSettings settings;
    private final BackupCuts cuts;
    private final RestoreService restores;

    NodeEndpoint(
            HostedGroups groups,
            Balancer balancer,
            LeadershipTransfer leadership,
            StatusReport status,
            Disk disk,
            FaultInjection experiments,
            ClusterSettings settings,
            BackupCuts cuts) {
        this.cuts = cuts;
        this.restores = new RestoreService(groups);
        this.settings = settings;
        this.groups = groups;
        this.balancer = balancer;
        this.leadership = leadership;
        this.status = status;
        this.disk = disk;
        this.experiments = experiments;
    }

    /** @throws IllegalArgumentException if this node has no replica of the group */
    private HostedGroup group(String id) {
        return groups.find(id)
                .orElseThrow(() -> new IllegalArgumentException("this node has no replica of group " + id + ", only of "
                        + groups.all().stream().map(HostedGroup::id).collect(Collectors.joining(", "))));
    }

    @Override
    public StreamObserver<ConfirmRequest> confirm(StreamObserver<ConfirmReply> asker) {
        boolean refused = isRefused(asker);
        if (!refused) {
            askers.add(asker);
        }
        if (closed) {
            hangUp(asker); // a peer that reconnected immediately
        }
        return new StreamObserver<>() {
            @Override
            public void onNext(ConfirmRequest request) {
                if (!closed && !refused) {
                    answerProbes(request, asker);
                }
            }

            @Override
            public void onError(Throwable gone) {
                askers.remove(asker);
            }

            @Override
            public void onCompleted() {
                hangUp(asker);
            }
        };
    }

    private void answerProbes(ConfirmRequest request, StreamObserver<ConfirmReply> asker) {
        List<ConfirmReply> replies = new ArrayList<>();
        replyTo(request).ifPresent(replies::add);
        request.getOthersList().forEach(other -> replyTo(other).ifPresent(replies::add));
        try {
            if (!replies.isEmpty()) {
                asker.onNext(replies.remove(0).toBuilder()
                        .setPadding(request.getPadding())
                        .addAllOthers(replies)
                        .build());
            }
        } catch (IllegalStateException e) { // the stream was closed concurrently
            LOG.debug("cannot respond to a peer", e);
        }
    }

    /** Returns empty if the probe was meant for a previous node at this address, or the replica has been removed. */
    private Optional<ConfirmReply> replyTo(ConfirmRequest probe) {
        try {
            return groups.find(probe.getGroup())
                    .filter(group -> group.member().isAlive())
                    .map(group -> stateOf(group).setRound(probe.getRound()).build());
        } catch (IllegalStateException e) {
            LOG.debug("a replica was closed during a probe", e);
            return Optional.empty();
        }
    }

    private static ConfirmReply.Builder stateOf(HostedGroup group) {
        GroupMember member = group.member();
        ConfirmReply.Builder reply = group.monitor().health().toReply();
        if (member.applied() >= 0) { // omit for a recreated, empty replica: its old log may have been longer
            reply.setLastIndex(member.lastIndex()).setApplied(member.applied());
        }
        return reply.setTerm(member.term())
                .setLeaderUnreachable(group.neighbours().isLeaderUnreachable());
    }

    private void hangUp(StreamObserver<ConfirmReply> asker) {
        if (askers.remove(asker)) {
            asker.onCompleted();
        }
    }

    /** Closes the probe streams, so that server shutdown need not wait for the peers. */
    @Override
    public void close() {
        closed = true;
        List.copyOf(askers).forEach(this::hangUp);
    }

    @Override
    public void fetchState(FetchStateRequest request, StreamObserver<StateChunk> asker) {
        if (!isRefused(asker)) {
            sendCopy(request.getGroup(), NO_ENTRY, List.of(), asker);
        }
    }

    /** Fails an internal call unless the caller is a node. Returns whether it did. */
    private boolean isRefused(StreamObserver<?> asker) {
        boolean refused = !Authentication.caller().isNode();
        if (refused) {
            asker.onError(Status.PERMISSION_DENIED
                    .withDescription(CallerIdentityService.REFUSAL)
                    .asRuntimeException());
        }
        return refused;
    }

    @Override
    public void backUp(BackUpRequest request, StreamObserver<StateChunk> asker) {
        sendCopy(request.getGroup(), request.getIndex(), request.getKnownList(), asker);
    }

    @Override
    public void beginCut(BeginCutRequest request, StreamObserver<BeginCutReply> asker) {
        answer(asker, () -> cuts.begin(request));
    }

    @Override
    public void endCut(EndCutRequest request, StreamObserver<EndCutReply> asker) {
        answer(asker, () -> cuts.end(request));
    }

    @Override
    public void readIndex(ReadIndexRequest request, StreamObserver<ReadIndexReply> asker) {
        answer(
                asker,
                () -> group(request.getGroup())
                        .leader()
                        .run(
                                "cannot take a snapshot of the data",
                                request.getForwarded(),
                                () -> readIndexOf(group(request.getGroup()).member()),
                                leading -> leading.readIndex(
                                        request.toBuilder().setForwarded(true).build())));
    }

    private static ReadIndexReply readIndexOf(GroupMember leading) {
        leading.fresh().join();
        return ReadIndexReply.newBuilder().setIndex(leading.applied()).build();
    }

    /** @param index the log index that the snapshot must include, or {@link #NO_ENTRY} */
    private void sendCopy(String id, long index, List<KnownFile> known, StreamObserver<StateChunk> asker) {
        Optional<HostedGroup> group = groups.find(id);
        if (group.isEmpty()) {
            asker.onError(Status.INVALID_ARGUMENT
                    .withDescription("this node has no replica of group " + id)
                    .asRuntimeException());
            return;
        }
        ServerCallStreamObserver<StateChunk> call = (ServerCallStreamObserver<StateChunk>) asker;
        PacedReceiver<StateChunk> receiver = new PacedReceiver<>(call);
        SLOW_WORK.execute(() -> {
            try {
                group.get().repair().requireFitAsSource();
                awaitEntry(index, group.get().member());
                new ForeignKeys(group.get(), disk).remove();
                SnapshotTransfer.send(group.get().member(), group.get().directory(), disk, known, receiver);
                asker.onCompleted();
            } catch (IOException | InterruptedException | RuntimeException e) {
                if (index != NO_ENTRY && call.isCancelled()) { // routine after a cut that was not consistent
                    LOG.debug("a backup has discarded its checkpoint", e);
                } else {
                    LOG.warn("a snapshot transfer did not complete: {}", e.getMessage());
                }
                fail(asker, unavailable(e));
            }
        });
    }

    private static void awaitEntry(long index, GroupMember member) throws IOException, InterruptedException {
        try {
            member.reach(index).get(member.timing().get(CATCH_UP_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(
                    "this node is behind the others: it has entry " + member.applied() + " of the log, and not "
                            + index,
                    e);
        }
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinReply> asker) {
        boolean isNew = request.getGroup().isEmpty(); // existing members set the group to announce an address
        answer(
                asker,
                () -> isNew
                        ? admit(request)
                        : group(request.getGroup()).membership().join(request));
    }

    private JoinReply admit(JoinRequest request) throws IOException {
        HostedGroup first = groups.first();
        Closeable probing = first.neighbours()
                .linkMonitor()
                .include(request.hasMember() ? List.of(request.getMember()) : List.of());
        try (probing) {
            return first.membership().join(request, balancer.drain(), balancer::nextPromotion);
        }
    }

    @Override
    public void leave(LeaveRequest request, StreamObserver<JoinReply> asker) {
        answer(asker, () -> groups.first().membership().leave(request, balancer.drain()));
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderReply> asker) {
        answer(asker, () -> leadership.move(request));
    }

    @Override
    public void takeChecksum(TakeChecksumRequest request, StreamObserver<TakeChecksumReply> asker) {
        answer(asker, () -> group(request.getGroup()).consistency().take(request));
    }

    @Override
    public void balance(BalanceRequest request, StreamObserver<BalanceReply> asker) {
        answer(asker, () -> {
            if (RestorePhase.of(groups.first().member().restoreState()) == RestorePhase.RESTORING
                    && groups.placement().getVersion() == 0) {
                throw new IllegalArgumentException(
                        "a backup is being restored into this cluster; shard it when the restore is complete");
            }
            return balancer.balance(request);
        });
    }

    @Override
    public void cutOff(CutOffRequest request, StreamObserver<CutOffReply> asker) {
        answer(asker, () -> experiments.cutOff(request));
    }

    @Override
    public void getSettings(GetSettingsRequest request, StreamObserver<SettingsReply> asker) {
        answer(asker, () -> settings.get(request));
    }

    @Override
    public void changeSetting(ChangeSettingRequest request, StreamObserver<SettingsReply> asker) {
        answer(asker, () -> settings.change(request));
    }

    @Override
    public void noteBackup(NoteBackupRequest request, StreamObserver<NoteBackupReply> asker) {
        answer(asker, status.lastBackup()::note);
    }

    @Override
    public void restore(RestoreRequest request, StreamObserver<RestoreReply> asker) {
        answer(asker, () -> restores.run(request));
    }

    /** Runs the work on a thread that may block. The work can detect cancellation through its gRPC context. */
    private static <T> void answer(StreamObserver<T> asker, LeaderOnly.Work<T> work) {
        SLOW_WORK.execute(Context.current().wrap(() -> {
            try {
                asker.onNext(work.run());
                asker.onCompleted();
            } catch (IllegalArgumentException e) {
                fail(
                        asker,
                        Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
            } catch (IOException | RuntimeException e) {
                fail(asker, unavailable(e));
            }
        }));
    }

    /** Fails a call, unless it has ended or the server's event loops have stopped in the meantime. */
    static void fail(StreamObserver<?> asker, RuntimeException failure) {
        try {
            asker.onError(failure);
        } catch (IllegalStateException | RejectedExecutionException e) {
            LOG.debug("the caller is no longer waiting for the response", e);
        }
    }

    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> asker) {
        answer(asker, status::get);
    }

    private static RuntimeException unavailable(Throwable failure) {
        Throwable cause = Failures.unwrap(failure);
        return Status.UNAVAILABLE
                .withDescription(cause.getMessage())
                .withCause(cause)
                .asRuntimeException(RemovalBlockedException.trailersFor(cause));
    }
}
