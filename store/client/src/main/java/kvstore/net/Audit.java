package kvstore.net;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The audit log of administrative actions and rejected logins. Each record has four parameters: user, host, action and
 * result.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Audit {
    /** The name of the audit logger. */
    public static final String LOGGER = "kvstore.audit";

    private static final int MAX_CHARACTERS = 400;

    /** The rate-limiting window for rejections. A rejected client retries many times a second. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The maximum rejections logged per window, so that unauthenticated callers cannot fill the disk. */
    private static final int MAX_REFUSALS = 20;

    // Guarded by the class.
    private static final Set<String> NOTED = new HashSet<>();
    private static long notedSinceNanos = System.nanoTime();

    private Audit() {}

    /** Logs an action and its result. */
    public static void act(Caller caller, String what, String result) {
        System.getLogger(LOGGER)
                .log(
                        System.Logger.Level.INFO,
                        "{0} at {1}: {2}: {3}",
                        cut(Claim.loggedName(caller.claim())),
                        caller.host(),
                        cut(what),
                        cut(result));
    }

    /** Logs a rejection, unless it is a recent duplicate or exceeds the rate limit. */
    public static void refusal(Caller caller, String what, String reason) {
        if (isNews(caller.host() + cut(Claim.loggedName(caller.claim())) + cut(reason))) {
            act(caller, what, "refused: " + reason);
        }
    }

    private static synchronized boolean isNews(String refusal) {
        if (System.nanoTime() - notedSinceNanos > QUIET_NANOS) {
            NOTED.clear();
            notedSinceNanos = System.nanoTime();
        }
        return NOTED.size() < MAX_REFUSALS && NOTED.add(refusal);
    }

    private static String cut(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
    }
}
