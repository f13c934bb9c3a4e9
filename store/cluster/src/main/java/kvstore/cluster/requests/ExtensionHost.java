package kvstore.cluster.requests;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.base.Reasons;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.RequestCoalescer;
import kvstore.cluster.peers.Forwarder;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.cluster.v1.RestoreState;
import kvstore.net.RefusedException;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Sync;
import kvstore.net.v1.Write;

/**
 * What a node offers to the server of its {@link Extension}: proposals, read barriers and snapshots of the first group.
 * It works on any node, because a follower forwards to the leader.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete on network or apply threads, which must not be blocked.
 */
public final class ExtensionHost {
    private final GroupMember member;
    private final String selfId;
    private final GroupService service;
    private final Forwarder forwarder;
    private final DiskSpaceGuard disks;
    private final RequestCoalescer<Reply> readIndexes;

    /** The log index of the latest command that was acknowledged through this node. */
    private final AtomicLong acknowledged = new AtomicLong(-1);

    ExtensionHost(GroupMember member, String selfId, GroupService service, Forwarder forwarder, DiskSpaceGuard disks) {
        this.member = member;
        this.selfId = selfId;
        this.service = service;
        this.forwarder = forwarder;
        this.disks = disks;
        this.readIndexes = new RequestCoalescer<>(this::requestReadIndex);
    }

    /** Times out, because a request to a paused leader would otherwise block the requests to its successor. */
    private CompletableFuture<Reply> requestReadIndex() {
        Sync.Builder sync = Sync.newBuilder();
        if (member.isAlive()
                && !member.votingRight().isSuspended()) { // a clone's term says nothing about the original's
            sync.setFollower(selfId).setTerm(member.term());
        }
        return NetworkThread.orTimeout(
                        send(Request.newBuilder().setSync(sync)),
                        timing().responseTimeout().toNanos())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new RefusedException(
                        Reason.UNAVAILABLE, "no read index from the leader: " + Reasons.of(failure))));
    }

    /**
     * Proposes a command, and completes with its result once the leader has applied it. The reason of a {@link
     * RefusedException} is {@code UNAVAILABLE} if the command was not proposed and may be retried, {@code DISK_FULL} if
     * it was rejected, and {@code FAILED} if its outcome is unknown.
     *
     * @param addsData whether to reject the command when the disks are full
     * @param isAbandoned tested after a wait for the leader; if true, the command is not proposed
     */
    public CompletableFuture<ByteString> propose(ByteString command, boolean addsData, BooleanSupplier isAbandoned) {
        Write.Builder write = Write.newBuilder()
                .addChanges(Change.newBuilder()
                        .setKind(Change.Kind.EXTENSION)
                        .setValue(command)
                        .setAddsData(addsData));
        // A command that is sent to a dead leader has an unknown outcome. A read barrier is safe to retry instead.
        CompletableFuture<Reply> reply = isLeaderLost()
                ? readIndexes
                        .join()
                        .thenCompose(reached -> isAbandoned.getAsBoolean()
                                ? CompletableFuture.failedFuture(
                                        new RefusedException(Reason.UNAVAILABLE, "request canceled"))
                                : send(Request.newBuilder().setWrite(write)))
                : send(Request.newBuilder().setWrite(write));
        return reply.thenApply(applied -> {
            acknowledged.accumulateAndGet(applied.getLogIndex(), Math::max);
            return applied.getFound().getValue();
        });
    }

    private boolean isLeaderLost() {
        return !member.leads()
                && member.leader()
                        .filter(leader -> forwarder.isLost(leader.getAddress()))
                        .isPresent();
    }

    private CompletableFuture<Reply> send(Request.Builder request) {
        CompletableFuture<Reply> result = new CompletableFuture<>();
        service.ask(List.of(request.setGroup(member.group()).build()), reply -> {
            if (reply.hasFailure()) {
                result.completeExceptionally(Failures.exception(reply.getFailure()));
            } else {
                result.complete(reply);
            }
        });
        return result;
    }

    /** Completes when this replica has every write that was acknowledged before the call. Safe to retry. */
    public CompletableFuture<Void> readBarrier() {
        return member.leads()
                ? member.fresh()
                : readIndexes.join().thenCompose(reply -> member.reach(reply.getLogIndex()));
    }

    /** Completes when this replica has every command that was acknowledged through this node. */
    public CompletableFuture<Void> ownWrites() {
        return member.reach(acknowledged.get());
    }

    /** Returns a future that has failed if corruption has been found in this replica and is not repaired yet. */
    public CompletableFuture<Void> requireIntact() {
        return member.health() == ReplicaHealth.INTACT
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(
                        new RefusedException(Reason.UNAVAILABLE, "this replica is being repaired"));
    }

    /** A read of the store. */
    @FunctionalInterface
    public interface Read<T> {
        T from(Reader snapshot) throws IOException;
    }

    /** Runs a read on a snapshot of this replica. It may block on the disk, and is repeated if the store is replaced. */
    public <T> T read(Read<T> read) throws IOException {
        return member.use(store -> {
            RestoreState before = store.restore();
            try (Snapshot snapshot = store.everything()) {
                if (RestoreApplier.isClosed(before) || !before.equals(store.restore())) {
                    throw RestoreApplier.unavailable();
                }
                return read.from(snapshot);
            }
        });
    }

    /** Returns whether this replica serves no reads, because a backup is being restored. */
    public boolean isRestoring() {
        return member.isRestoring();
    }

    /** Returns the extension's revision on this replica, or 0 if the extension is not enabled here yet. */
    public long revision() {
        return member.extension().revision();
    }

    /** As {@link GroupMember#whenAdvanced}. */
    public void whenAdvanced(Runnable listener) {
        member.whenAdvanced(listener);
    }

    /** Returns the cluster's settings, as this replica has applied them. */
    public Map<String, ByteString> settings() {
        return member.settings();
    }

    public boolean leads() {
        return member.leads();
    }

    public Optional<Member> leader() {
        return member.leader();
    }

    public List<Member> members() {
        return member.members();
    }

    public long term() {
        return member.term();
    }

    public ClusterTiming timing() {
        return member.timing();
    }

    /** Returns whether commands that add data are rejected. */
    public boolean isDiskFull() {
        return disks.isFull();
    }

    /** Queries all members, and returns the statuses of those that respond, by ID. Blocks. */
    public Map<String, NodeStatus> statuses() {
        return NodeStatuses.of(member.members(), member.contacts());
    }

    /**
     * Queries all members, and returns the statuses of those that respond, by ID. Blocks.
     *
     * @param listener receives each response as it arrives, on any thread
     */
    public Map<String, NodeStatus> statuses(Consumer<NodeStatus> listener) {
        return NodeStatuses.of(member.members(), member.contacts(), listener);
    }
}
