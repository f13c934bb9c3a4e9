package kvstore.cluster.requests;

import java.util.List;
import kvstore.cluster.crossshard.ShardReplica;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Written;

/**
 * Builds the reply to a write. {@link GroupService} sends it once a quorum has fsynced the write and the leader has
 * applied it.
 */
final class Acknowledgement {
    /** Only a client that numbers its writes expects a refusal without the current value. */
    private static final String VALUE_OMITTED =
            "a condition failed, and the reply had no room for the key's value; send the write again";

    private Acknowledgement() {}

    static Reply of(Request request, Outcome outcome) {
        Reply.Builder reply = Reply.newBuilder().setId(request.getId());
        Found result = outcome.current();
        if (outcome.kind() == Outcome.Kind.DONE && result != null) { // the outcome of an extension's command
            return reply.setFound(result).setLogIndex(outcome.version()).build();
        }
        return switch (outcome.kind()) {
            case DONE ->
                reply.setWritten(Written.newBuilder().setVersion(outcome.version()))
                        .build();
            case OUTDATED ->
                reply.setFailure(Failures.of(
                                Reason.FAILED,
                                "the write's number is below a waiting_from that its client has sent, so the cluster"
                                        + " does not know whether it was applied; give a new write a higher number"))
                        .build();
            case REFUSED ->
                result == null && request.getWrite().getClient() == 0
                        ? reply.setFailure(Failures.of(Reason.UNAVAILABLE, VALUE_OMITTED))
                                .build()
                        : reply.setWritten(refused(outcome)).build();
            case CLIENT_FORGOTTEN ->
                reply.setFailure(Failures.of(
                                Reason.CLIENT_FORGOTTEN,
                                "the client was idle for more than ten minutes, so the cluster does not"
                                        + " know whether this write was already applied; read the key to find out"))
                        .build();
            case LOCKED -> reply.setFailure(Failures.of(ShardReplica.locked())).build();
            case MOVED -> reply.setFailure(Failures.of(GroupStore.moved())).build();
        };
    }

    /** @param outcomes those of the request's write and of a prefix of its successors */
    static Reply withSuccessors(Request request, List<Outcome> outcomes) {
        Reply.Builder reply = of(request, outcomes.get(0)).toBuilder();
        if (reply.hasFailure()) {
            return reply.build();
        }
        outcomes.stream()
                .skip(1)
                .takeWhile(outcome -> outcome.kind() == Outcome.Kind.DONE)
                .forEach(outcome -> reply.addSuccessorVersions(outcome.version()));
        return reply.build();
    }

    private static Written refused(Outcome outcome) {
        Written.Builder refused = Written.newBuilder().setRefusedCondition(outcome.refusedCondition());
        Found current = outcome.current();
        return current == null ? refused.build() : refused.setCurrent(current).build();
    }
}
