package kvstore.net.client;

/**
 * A heartbeat failure detector. Detects within two seconds that a server is unreachable without having closed the
 * connection, as after a power failure or a pulled cable. TCP alone takes much longer.
 *
 * <p>If a reply is due and nothing arrives, the server is pinged. A server that is merely busy responds immediately, so
 * its requests are not retried elsewhere, which would add load to a slow cluster.
 *
 * <p>The detector counts ticks instead of elapsed time, so a client that was itself paused reads pending input between
 * two ticks.
 *
 * <p><b>Threads.</b> Confined to the connection's event loop.
 */
public final class FailureDetector {
    public static final long LOOK_MILLIS = 250;

    private static final int ASK_AFTER_LOOKS = 3;
    private static final int VANISHED_AFTER_LOOKS = 6;
    private static final int MAX_LOOKS = 60;

    /** After this many ticks without a delayed reply, a raised detection timeout is halved. */
    private static final int DECAY_AFTER_LOOKS = 20;

    /** On a slow link, outgoing data delays the reply. */
    private static final int FACTOR_WHILE_SENDING = 4;

    public enum Finding {
        NOTHING,
        ASK_FOR_SIGN,
        VANISHED
    }

    private int quietLooks;
    private int healthyLooks;
    private int timeoutChecks = VANISHED_AFTER_LOOKS;
    private boolean vanished;

    /** Advances the detector by one tick. Call every {@link #LOOK_MILLIS}. */
    Finding look(boolean answerIsDue, boolean isSending) {
        decay();
        if (!answerIsDue) {
            quietLooks = 0;
            return Finding.NOTHING;
        }
        quietLooks++;
        if (quietLooks == ASK_AFTER_LOOKS) {
            return Finding.ASK_FOR_SIGN;
        }
        if (vanished || quietLooks < (isSending ? FACTOR_WHILE_SENDING * timeoutChecks : timeoutChecks)) {
            return Finding.NOTHING;
        }
        vanished = true;
        return Finding.VANISHED;
    }

    private void decay() {
        healthyLooks = vanished || quietLooks >= ASK_AFTER_LOOKS ? 0 : healthyLooks + 1;
        if (healthyLooks == DECAY_AFTER_LOOKS) {
            healthyLooks = 0;
            timeoutChecks = Math.max(VANISHED_AFTER_LOOKS, timeoutChecks / 2);
        }
    }

    /** Records a response from the server. A false alarm doubles the detection timeout. */
    void heard() {
        quietLooks = 0;
        if (vanished) {
            vanished = false;
            timeoutChecks = Math.min(2 * timeoutChecks, MAX_LOOKS);
        }
    }

    boolean hasVanished() {
        return vanished;
    }
}
