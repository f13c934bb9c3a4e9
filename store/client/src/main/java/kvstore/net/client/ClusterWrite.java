package kvstore.net.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import kvstore.net.Moment;
import kvstore.net.StoreConnection;
import kvstore.net.link.Successors;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Successor;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * A write to a cluster, with the state that all of its attempts share. It may be sent as the {@linkplain
 * kvstore.net.link.Successors successor} of earlier writes before it gets a request of its own. Thread-safe.
 */
final class ClusterWrite {
    /** The identity under which the cluster deduplicates a write. */
    record Id(ClientId client, long number, Moment assigned) {}

    private static final CompletableFuture<Reply> NO_ATTEMPT =
            CompletableFuture.completedFuture(Reply.getDefaultInstance());

    final Write message;

    /** As for {@link NumberedWrites#send(Write.Builder, String, long)}. */
    final String cluster;

    final WriteAttempts attempts = new WriteAttempts();

    /** Assigned once, before the first attempt. */
    volatile @Nullable Id id;

    /** Set by the first attempt. */
    volatile boolean isSent;

    /** Guarded by this. */
    private boolean hasEnded;

    /** Set by the network thread if the cluster has acknowledged this write as a successor. */
    volatile @Nullable Written acknowledged;

    /** The last attempt of this write's own request. Completes after its outcome is recorded, even if abandoned. */
    volatile CompletableFuture<Reply> lastAttempt = NO_ATTEMPT;

    ClusterWrite(Write message, String cluster) {
        this.message = message;
        this.cluster = cluster;
    }

    boolean mayFollow(ClusterWrite first) {
        return cluster.equals(first.cluster) && Successors.mayFollow(first.message, message);
    }

    /** Excludes this write from all further attempts of earlier writes. */
    synchronized void end() {
        hasEnded = true;
    }

    /** Begins an attempt as a successor, or returns false if this write has ended. */
    private synchronized boolean tryFollow() {
        if (hasEnded) {
            return false;
        }
        isSent = true;
        attempts.beginAsSuccessor();
        return true;
    }

    /**
     * Makes one attempt of this write, with its numbered successors up to the first that has ended. A delayed attempt
     * may still carry that one, so later writes need a request whose {@code waiting_from} can fence it off.
     */
    CompletableFuture<Reply> attempt(StoreConnection connection, Write numbered, List<ClusterWrite> successors) {
        Request.Builder request = Request.newBuilder().setWrite(numbered);
        List<ClusterWrite> included = new ArrayList<>();
        isSent = true;
        for (ClusterWrite next : successors) {
            if (!next.tryFollow()) {
                break;
            }
            included.add(next);
            request.addSuccessors(Successor.newBuilder()
                    .setNumber(Objects.requireNonNull(next.id).number())
                    .setChange(next.message.getChanges(0)));
        }
        CompletableFuture<Reply> recorded = connection.ask(request.build()).whenComplete((reply, failure) -> {
            attempts.record(reply, failure);
            for (int i = 0; i < included.size(); i++) {
                if (reply != null && i < reply.getSuccessorVersionsCount()) {
                    included.get(i).acknowledged = Written.newBuilder()
                            .setVersion(reply.getSuccessorVersions(i))
                            .build();
                } else {
                    included.get(i).attempts.recordAsSuccessor(reply, failure);
                }
            }
        });
        lastAttempt = recorded;
        return recorded.copy(); // a canceled stage would skip its action
    }
}
