package kvstore.history;

import java.util.List;

/**
 * A client request and its outcome.
 *
 * @param began when the client sent the request
 * @param ended when the client received the response; {@link #NEVER} if it received none
 * @param version the version written; 0 if nothing was written or the version is unknown
 * @param seen the key states in the response, all as of one point in time
 * @param oldNanos the staleness bound that the response declares
 */
public record Call(
        String client,
        Request request,
        long began,
        long ended,
        Outcome outcome,
        long version,
        List<KeyState> seen,
        long oldNanos)
        implements Witness {
    /** The end time of a call without a response. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The outcome as known to the client. */
    public enum Outcome {
        DONE,
        /** The condition failed. The response contains the entry that made it fail. */
        REFUSED,
        /** The request may have been applied, at most once, or may still be applied. */
        UNKNOWN
    }

    public Call {
        seen = List.copyOf(seen);
    }

    public static Call done(String client, Request request, long began, long ended, long version) {
        return new Call(client, request, began, ended, Outcome.DONE, version, List.of(), 0);
    }

    public static Call read(String client, long began, long ended, long oldNanos, KeyState seen) {
        return new Call(client, Request.READ, began, ended, Outcome.DONE, 0, List.of(seen), oldNanos);
    }

    public static Call touched(String client, Request request, long began, long ended, KeyState seen) {
        return new Call(client, request, began, ended, Outcome.DONE, 0, List.of(seen), 0);
    }

    public static Call refused(String client, Request request, long began, long ended, KeyState because) {
        return new Call(client, request, began, ended, Outcome.REFUSED, 0, List.of(because), 0);
    }

    public static Call unanswered(String client, Request request, long began) {
        return new Call(client, request, began, NEVER, Outcome.UNKNOWN, 0, List.of(), 0);
    }

    @Override
    public String describe() {
        String answer = switch (outcome) {
            case DONE -> seen.isEmpty() ? "done, version " + version : "saw " + seen;
            case REFUSED -> "refused, because " + seen;
            case UNKNOWN -> "no answer";
        };
        return client + ": " + request + " → " + answer + (oldNanos == 0 ? "" : ", perhaps old");
    }
}
