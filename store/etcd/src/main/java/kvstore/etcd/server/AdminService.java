package kvstore.etcd.server;

import io.grpc.Status;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.v3.AlarmMember;
import kvstore.etcd.v3.AlarmRequest;
import kvstore.etcd.v3.AlarmResponse;
import kvstore.etcd.v3.AlarmType;
import kvstore.etcd.v3.AuthGrpc;
import kvstore.etcd.v3.AuthStatusResponse;
import kvstore.etcd.v3.AuthenticateResponse;
import kvstore.etcd.v3.ClusterGrpc;
import kvstore.etcd.v3.DefragmentResponse;
import kvstore.etcd.v3.DowngradeInfo;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.Member;
import kvstore.etcd.v3.MemberListResponse;
import kvstore.etcd.v3.MoveLeaderResponse;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.StatusResponse;
import kvstore.net.Audit;
import kvstore.net.Caller;

/** The supported methods of the {@code Cluster}, {@code Maintenance} and {@code Auth} services. */
final class AdminService {
    /**
     * The etcd release whose behaviour is implemented. Kubernetes sends progress requests only to recent releases, and
     * Patroni parses the number as integers, so it has no suffix.
     */
    static final String VERSION = "3.6.0";

    /** etcd's value for a disabled quota. Reported if the free disk space is unknown. */
    private static final long NO_QUOTA = -1;

    private final ClusterNode node;
    private final Backend backend;
    private final Identity identity;
    private final Health health;
    private final ClientUrls urls;

    AdminService(ClusterNode node, Backend backend, Identity identity, Health health, ClientUrls urls) {
        this.node = node;
        this.health = health;
        this.urls = urls;
        this.backend = backend;
        this.identity = identity;
    }

    void addTo(Dispatcher methods) {
        methods.unary(
                ClusterGrpc.getMemberListMethod(),
                (request, call) -> (request.getLinearizable() ? backend.awaitReadable(true) : backend.awaitCaughtUp())
                        .thenCompose(current -> urls.refresh())
                        .thenApplyAsync(refreshed -> members(), backend.scans()));
        methods.unary(
                MaintenanceGrpc.getStatusMethod(),
                (request, call) -> backend.awaitCaughtUp().thenApplyAsync(current -> status(), backend.scans()));
        methods.unary(MaintenanceGrpc.getAlarmMethod(), (request, call) -> whenCaughtUp(() -> alarm(request)));
        methods.unary(MaintenanceGrpc.getMoveLeaderMethod(), (request, call) -> {
            Permissions.require(call.permissions().rights().isAdmin());
            return backend.awaitCaughtUp()
                    .thenApplyAsync(current -> moveLeader(request.getTargetID(), call.caller()), backend.scans());
        });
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
        methods.unary(AuthGrpc.getAuthenticateMethod(), (request, call) -> {
            methods.access().authenticate(call.caller(), request);
            return urls.commonTokenFormat()
                    .thenCompose(format -> methods.access().tokenFor(request, format))
                    .thenApply(token -> AuthenticateResponse.newBuilder()
                            .setHeader(header())
                            .setToken(token)
                            .build());
        });
    }

    /** Every response has the revision, which must not decrease at a restart. */
    private <R> CompletableFuture<R> whenCaughtUp(Supplier<R> response) {
        CompletableFuture<Void> caughtUp = backend.awaitCaughtUp();
        return caughtUp.thenApplyAsync(current -> response.get(), caughtUp.isDone() ? Runnable::run : backend.scans());
    }

    private ResponseHeader header() {
        return MvccKeys.header(backend.revision());
    }

    private MemberListResponse members() {
        NodeStatus self = node.status();
        GroupStatus group = self.getGroups(0);
        MemberListResponse.Builder response = MemberListResponse.newBuilder().setHeader(header());
        String scheme = URI.create(self.getEtcdUrl()).getScheme();
        for (kvstore.cluster.v1.Member member : group.getMembersList()) {
            boolean isSelf = member.getId().equals(self.getNode());
            response.addMembers(Member.newBuilder()
                    .setID(Identity.idOf(member.getId()))
                    .setName(NodeName.of(member.getId()))
                    .addPeerURLs(scheme + "://" + member.getLogAddress())
                    .addAllClientURLs(isSelf ? List.of(self.getEtcdUrl()) : urls.of(member, scheme))
                    .setIsLearner(group.getSparesList().contains(member.getId())));
        }
        return response.build();
    }

    private StatusResponse status() {
        NodeStatus self = node.status();
        GroupStatus group = self.getGroups(0);
        // etcdctl divides by the size, which is 0 until the node's first measurement has finished.
        long size = Math.max(1, self.getDiskBytes());
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(header())
                .setVersion(VERSION)
                .setStorageVersion(VERSION)
                .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
                .setDbSize(size)
                .setDbSizeInUse(size)
                .setDbSizeQuota(self.getDiskSizeBytes() == 0 ? NO_QUOTA : size + self.getDiskFreeBytes())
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

    private MoveLeaderResponse moveLeader(long targetId, Caller caller) {
        ExtensionHost host = node.control().extension();
        if (!host.leads()) {
            throw EtcdError.NOT_LEADER.exception();
        }
        String target = host.members().stream()
                .map(kvstore.cluster.v1.Member::getId)
                .filter(id -> Identity.idOf(id) == targetId)
                .findFirst()
                .orElseThrow(EtcdError.BAD_TRANSFEREE::exception);
        String action = "MoveLeader " + NodeName.of(target);
        try {
            node.control().moveLeader(target);
        } catch (IllegalArgumentException | IOException e) {
            Audit.act(caller, action, "failed: " + e.getMessage());
            throw e instanceof IOException ? new CompletionException(e) : EtcdError.BAD_TRANSFEREE.exception();
        }
        Audit.act(caller, action, "done");
        return MoveLeaderResponse.newBuilder().setHeader(header()).build();
    }

    /** Alarms reflect the node's current state, so they cannot be raised or cleared by hand. */
    private AlarmResponse alarm(AlarmRequest request) {
        List<AlarmType> active = new ArrayList<>(health.alarms());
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
