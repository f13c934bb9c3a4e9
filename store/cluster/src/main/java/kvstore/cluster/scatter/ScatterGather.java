package kvstore.cluster.scatter;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kvstore.net.client.WriteAttempts;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * Merges the replies of several shards into one. If any part fails, the merged reply is a failure. It must never make
 * the client resend, under a new request number, changes that another shard has applied.
 */
public final class ScatterGather {
    private final long id;
    private final Consumer<Reply> answer;
    private final List<Request> done = new ArrayList<>();
    private int missing;
    private long version;
    private boolean maybeApplied;
    private @Nullable Failure failure;

    public ScatterGather(long id, int replies, Consumer<Reply> answer) {
        this.id = id;
        this.missing = replies;
        this.answer = answer;
    }

    /** Returns the callback for the reply to one part. */
    public Consumer<Reply> of(Request part) {
        return reply -> {
            if (isLast(part, reply)) {
                answer.accept(whole());
            }
        };
    }

    private synchronized boolean isLast(Request part, Reply reply) {
        if (!reply.hasFailure()) {
            done.add(part);
        } else if (failure == null || weight(reply.getFailure()) > weight(failure)) {
            failure = reply.getFailure();
        }
        maybeApplied |= !reply.hasFailure() || isInDoubt(reply.getFailure());
        version = Math.max(version, reply.getWritten().getVersion());
        return --missing == 0;
    }

    /**
     * Ranks failures. An unknown outcome ranks highest; an expired session, after which the client resends the rest
     * under a new ID, lowest.
     */
    private static int weight(Failure failure) {
        if (failure.getReason() == Reason.CLIENT_FORGOTTEN) {
            return 0;
        }
        return saysNotDone(failure) ? 1 : 2;
    }

    private static boolean isInDoubt(Failure failure) {
        return failure.getReason() == Reason.UNAVAILABLE ? WriteAttempts.leavesDoubt(failure) : !saysNotDone(failure);
    }

    /** Excludes {@code UNAVAILABLE}, after which the client safely retries with the same request number. */
    private static boolean saysNotDone(Failure failure) {
        return switch (failure.getReason()) {
            case CLIENT_FORGOTTEN, DISK_FULL, INVALID, UNSUPPORTED, DENIED -> true;
            default -> false;
        };
    }

    private synchronized Reply whole() {
        Reply.Builder whole = Reply.newBuilder().setId(id);
        if (failure != null) {
            return whole.setFailure(withWhatWasDone(failure)).build();
        }
        return version == 0
                ? whole.build()
                : whole.setWritten(Written.newBuilder().setVersion(version)).build();
    }

    private Failure withWhatWasDone(Failure ofPart) {
        if (ofPart.getReason() == Reason.UNAVAILABLE) {
            return ofPart.toBuilder().setMaybeApplied(maybeApplied).build();
        }
        List<ByteString> keys = done.stream()
                .flatMap(part -> part.getWrite().getChangesList().stream())
                .map(Change::getKey)
                .toList();
        if (keys.isEmpty() || !saysNotDone(ofPart)) {
            return ofPart;
        }
        return ofPart.getReason() == Reason.CLIENT_FORGOTTEN
                ? ofPart.toBuilder().addAllDoneKeys(keys).build()
                : Failure.newBuilder()
                        .setMessage("only some of the changes were made: " + ofPart.getMessage())
                        .build();
    }
}
