package kvstore.net.link;

import io.grpc.Metadata;
import java.util.concurrent.CompletionException;
import kvstore.CorruptionException;
import kvstore.WritesStoppedException;
import kvstore.base.Reasons;
import kvstore.net.ConnectionLostException;
import kvstore.net.CrossSlotException;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;

/**
 * Converts between exceptions and protocol failures. A server sends a reason and a message, and the client throws what
 * a local store would have thrown.
 */
public final class Failures {
    /**
     * The trailer of a request stream whose server has answered every request that it has executed. A request that
     * crossed the end of the stream was therefore not executed.
     */
    public static final Metadata.Key<String> DRAINED = Metadata.Key.of("kv-drained", Metadata.ASCII_STRING_MARSHALLER);

    private Failures() {}

    /** Converts an exception to the failure that the server sends. */
    public static Failure of(Throwable thrown) {
        Throwable failure = unwrap(thrown);
        return of(reason(failure), Reasons.of(failure), failure instanceof CrossSlotException);
    }

    /** Like {@link #of(Throwable)}, for a read. If it was forwarded over a lost connection, the client may retry it. */
    public static Failure ofRead(Throwable thrown) {
        Throwable failure = unwrap(thrown);
        return failure instanceof ConnectionLostException
                ? of(Reason.UNAVAILABLE, String.valueOf(failure.getMessage()))
                : of(failure);
    }

    public static Failure of(Reason reason, String message) {
        return of(reason, message, false);
    }

    private static Failure of(Reason reason, String message, boolean crossSlot) {
        Failure.Builder failure = Failure.newBuilder().setReason(reason).setMessage(message);
        if (reason == Reason.INVALID) {
            failure.setCrossSlot(crossSlot);
        } else if (reason == Reason.UNAVAILABLE) {
            failure.setMaybeApplied(false);
        }
        return failure.build();
    }

    /** Returns whether a write was rejected because its keys are in different hash slots. */
    public static boolean isCrossSlot(Failure failure) {
        return failure.getReason() == Reason.INVALID && failure.getCrossSlot();
    }

    public static Reply reply(long id, Failure failure) {
        return Reply.newBuilder().setId(id).setFailure(failure).build();
    }

    /** Converts a failure to the exception that the client throws. */
    public static Exception exception(Failure failure) {
        String message = failure.getMessage();
        return switch (failure.getReason()) {
            case INVALID ->
                isCrossSlot(failure) ? new CrossSlotException(message) : new IllegalArgumentException(message);
            case UNSUPPORTED -> new UnsupportedOperationException(message);
            case WRITES_STOPPED -> new WritesStoppedException(message);
            default -> new RefusedException(failure.getReason(), message);
        };
    }

    /** Returns the failure of a future without the {@link CompletionException} that a dependent stage adds. */
    public static Throwable unwrap(Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    private static Reason reason(Throwable failure) {
        return switch (failure) {
            case RefusedException refused -> refused.reason();
            case IllegalArgumentException _ -> Reason.INVALID;
            case UnsupportedOperationException _ -> Reason.UNSUPPORTED;
            case WritesStoppedException _ -> Reason.WRITES_STOPPED;
            case CorruptionException _ -> Reason.CORRUPT;
            default -> Reason.FAILED;
        };
    }
}
