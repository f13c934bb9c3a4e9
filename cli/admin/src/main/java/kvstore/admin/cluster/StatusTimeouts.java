package kvstore.admin.cluster;

import java.time.Duration;
import java.util.List;

/**
 * Timeouts for status requests. A busy node can take seconds to respond, so it gets two attempts before it is reported
 * as unresponsive.
 */
final class StatusTimeouts {
    static final Duration FIRST_QUESTION = Duration.ofSeconds(5);
    static final Duration SECOND_QUESTION = Duration.ofSeconds(10);
    static final List<Duration> ATTEMPTS = List.of(FIRST_QUESTION, SECOND_QUESTION);

    /** The only attempt of a display that polls; a busy node reappears with the next poll. */
    static final Duration POLL = Duration.ofSeconds(2);

    private StatusTimeouts() {}

    /** Returns the message fragment for a node that missed both timeouts. */
    static String describe() {
        return "did not respond within " + FIRST_QUESTION.plus(SECOND_QUESTION).toSeconds() + " s";
    }
}
