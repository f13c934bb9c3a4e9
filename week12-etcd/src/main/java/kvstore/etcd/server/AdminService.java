package kvstore.etcd.server;

import io.grpc.Status;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeControl;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.KeySpace;
import kvstore.etcd.v3.AlarmMember;
import kvstore.etcd.v3.AlarmRequest;
import kvstore.etcd.v3.AlarmResponse;
import kvstore.etcd.v3.AlarmType;
import kvstore.etcd.v3.AuthGrpc;
import kvstore.etcd.v3.AuthStatusResponse;
import kvstore.etcd.v3.AuthenticateResponse;
import kvstore.etcd.v3.ClusterGrpc;
import kvstore.etcd.v3.DefragmentResponse;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.Member;
import kvstore.etcd.v3.MemberListResponse;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.StatusResponse;

/** The supported methods of the {@code Cluster}, {@code Maintenance} and {@code Auth} services. */
final class AdminService {
    /**
     * The etcd release whose behaviour is implemented. Kubernetes sends progress requests only to recent releases, and
     * Patroni parses the number as integers, so it has no suffix.
     */
    static final String VERSION = "3.6.0";

    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ClusterNode node;
    private final ExtensionHost host;
    private final Backend backend;
    private final Identity identity;

    /** The last known client URL of each member, by ID; empty for one that does not serve etcd clients. */
    private final Map<String, String> urls = new ConcurrentHashMap<>();

    // Guarded by this.
    private CompletableFuture<?> refresh = CompletableFuture.completedFuture(true);
    private long refreshedNanos = System.nanoTime() - REFRESH_NANOS;

    AdminService(ClusterNode node, Backend backend, Identity identity) {
        this.node = node;
        this.host = node.control().extension();
        this.backend = backend;
        this.identity = identity;
    }

    void addTo(Dispatcher methods) {
        methods.unary(
                ClusterGrpc.getMemberListMethod(),
                (request, call) -> (request.getLinearizable() ? backend.awaitReadable(true) : backend.awaitCaughtUp())
                        .thenCompose(current -> refreshUrls())
                        .thenApplyAsync(refreshed -> members(), backend.scans()));
        methods.unary(
                MaintenanceGrpc.getStatusMethod(),
                (request, call) -> backend.awaitCaughtUp().thenApplyAsync(current -> status(), backend.scans()));
        methods.unary(MaintenanceGrpc.getAlarmMethod(), (request, call) -> whenCaughtUp(() -> alarm(request)));
        // The LSM tree returns free space by itself, so there is nothing to do.
        methods.unary(
                MaintenanceGrpc.getDefragmentMethod(),
                (request, call) -> whenCaughtUp(() ->
                        DefragmentResponse.newBuilder().setHeader(header()).build()));
        methods.unary(
                AuthGrpc.getAuthStatusMethod(),
                (request, call) -> whenCaughtUp(() -> AuthStatusResponse.newBuilder()
                        .setHeader(header())
                        .setEnabled(Access.isEnabledFor(call.caller()))
                        .build()));
        methods.unary(
                AuthGrpc.getAuthenticateMethod(),
                (request, call) -> CompletableFuture.completedFuture(AuthenticateResponse.newBuilder()
                        .setHeader(header())
                        .setToken(methods.access().authenticate(call.caller(), request))
                        .build()));
    }

    /** Every response has the revision, which must not decrease at a restart. */
    private <R> CompletableFuture<R> whenCaughtUp(Supplier<R> response) {
        CompletableFuture<Void> caughtUp = backend.awaitCaughtUp();
        return caughtUp.thenApplyAsync(current -> response.get(), caughtUp.isDone() ? Runnable::run : backend.scans());
    }

    private ResponseHeader header() {
        return KeySpace.header(backend.revision());
    }

    /** Queries the members for their URLs. Callers share a recent query, because it may wait for unreachable nodes. */
    private synchronized CompletableFuture<?> refreshUrls() {
        if (refresh.isDone() && System.nanoTime() - refreshedNanos >= REFRESH_NANOS) {
            refreshedNanos = System.nanoTime();
            refresh = CompletableFuture.runAsync(
                    () -> host.statuses().forEach((id, status) -> urls.put(id, status.getEtcdUrl())), backend.scans());
        }
        return refresh.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS);
    }

    private MemberListResponse members() {
        NodeStatus self = node.status();
        GroupStatus group = self.getGroups(0);
        MemberListResponse.Builder response = MemberListResponse.newBuilder().setHeader(header());
        for (kvstore.cluster.v1.Member member : group.getMembersList()) {
            String url =
                    member.getId().equals(self.getNode()) ? self.getEtcdUrl() : urls.getOrDefault(member.getId(), "");
            response.addMembers(Member.newBuilder()
                    .setID(Identity.idOf(member.getId()))
                    .setName(NodeName.of(member.getId()))
                    .addPeerURLs(URI.create(self.getEtcdUrl()).getScheme() + "://" + member.getLogAddress())
                    .addAllClientURLs(url.isEmpty() ? List.of() : List.of(url))
                    .setIsLearner(group.getSparesList().contains(member.getId())));
        }
        return response.build();
    }

    private StatusResponse status() {
        NodeStatus self = node.status();
        GroupStatus group = self.getGroups(0);
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(header())
                .setVersion(VERSION)
                .setDbSize(self.getDiskBytes())
                .setDbSizeInUse(self.getDiskBytes())
                .setRaftIndex(group.getCommitted())
                .setRaftAppliedIndex(group.getApplied())
                .setRaftTerm(group.getTerm())
                .setIsLearner(group.getRole() == GroupStatus.Role.SPARE);
        if (group.getLeader().isEmpty()) {
            response.addErrors(EtcdError.NO_LEADER.text());
        } else {
            response.setLeader(Identity.idOf(group.getLeader()));
        }
        if (!group.getTrouble().isEmpty()) {
            response.addErrors(group.getTrouble());
        }
        return response.build();
    }

    /** Alarms reflect the node's current state, so they cannot be raised or cleared by hand. */
    private AlarmResponse alarm(AlarmRequest request) {
        List<AlarmType> active = new ArrayList<>();
        if (host.isDiskFull()) {
            active.add(AlarmType.NOSPACE);
        }
        if (node.control().groups().stream().anyMatch(NodeControl.Group::differs)) {
            active.add(AlarmType.CORRUPT);
        }
        active.removeIf(type -> request.getAlarm() != AlarmType.NONE && type != request.getAlarm());
        boolean isClearAlready = request.getAction() == AlarmRequest.AlarmAction.DEACTIVATE && active.isEmpty();
        if (request.getAction() != AlarmRequest.AlarmAction.GET && !isClearAlready) {
            throw new EtcdException(
                    Status.Code.FAILED_PRECONDITION,
                    "etcdserver: alarms are raised and cleared automatically; 'kv cluster status' shows what to do");
        }
        AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(header());
        active.forEach(type -> response.addAlarms(
                AlarmMember.newBuilder().setMemberID(identity.memberId()).setAlarm(type)));
        return response.build();
    }
}
