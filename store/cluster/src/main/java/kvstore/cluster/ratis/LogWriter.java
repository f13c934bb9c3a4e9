package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Submits entries to Ratis, which appends them to the log if this node is the leader. Thread-safe. */
final class LogWriter<E, R> {
    private final Requests requests;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final RatisMachine<E, R> machine;

    LogWriter(Requests requests, RaftServer server, RaftServer.Division division, RatisMachine<E, R> machine) {
        this.requests = requests;
        this.server = server;
        this.division = division;
        this.machine = machine;
    }

    /** Completes when this node has applied the entry, or fails with the reason why the outcome is unknown. */
    CompletableFuture<R> write(E entry) {
        Proposal<E, R> proposal = new Proposal<>(entry, machine.encode(entry));
        try {
            var _ = submit(requests.write(proposal)).whenComplete((reply, failure) -> {
                if (!proposal.applied().isDone()) { // on success, the entry is applied before Ratis replies
                    proposal.applied().completeExceptionally(errorOf(reply, failure));
                }
            });
        } catch (IOException | RuntimeException e) { // even while the group is closing, the caller needs a response
            proposal.applied().completeExceptionally(e);
        }
        return proposal.applied();
    }

    /** Submits on the calling thread if possible, which avoids Ratis' hand-off to another thread. */
    private CompletableFuture<RaftClientReply> submit(RaftClientRequest request) throws IOException {
        return division instanceof RaftClientAsynchronousProtocol direct
                ? direct.submitClientRequestAsync(request)
                : server.submitClientRequestAsync(request);
    }

    private static IOException errorOf(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        RaftException refused = reply == null ? null : reply.getException();
        Throwable cause = failure == null ? refused : failure;
        return cause == null
                ? new IOException("the entry was appended to the log, but its outcome is unknown")
                : new IOException("the log rejected the entry: " + cause.getMessage(), cause);
    }
}
