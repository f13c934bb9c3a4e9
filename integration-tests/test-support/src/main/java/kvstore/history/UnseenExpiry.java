package kvstore.history;

import java.util.Objects;

/** Decides whether a put without a response may have replaced an entry, and then expired before any client read it. */
record UnseenExpiry(History history, Timeline timeline, Change entry) {
    /** One for the put, and one for its expiry. */
    private static final int REVISIONS = 2;

    /**
     * Returns whether that may have happened by a given time.
     *
     * @param until the revision of the key's next known change
     */
    boolean isPossible(long until, long time) {
        int known = timeline.all().subMap(entry.revision(), true, until, false).size();
        return until - entry.revision() - known >= REVISIONS
                && history.calls().stream()
                        .anyMatch(call -> mayReplace(call) && expiresBy(call, time) && !isOutdated(call));
    }

    private boolean mayReplace(Call call) {
        KeyState condition = call.request().condition();
        return call.outcome() == Call.Outcome.UNKNOWN
                && timeline.versionOf(call) == null
                && call.request().changes().get(entry.key()) != null
                && (condition == null || !condition.key().equals(entry.key()) || condition.fits(entry));
    }

    private boolean expiresBy(Call put, long time) {
        long applied = Math.max(
                put.began(), Objects.requireNonNull(timeline.writerOf(entry)).began());
        long timeToLive = put.request().timeToLiveNanos();
        return timeToLive != Request.FOR_EVER && applied + timeToLive <= time;
    }

    /** A cluster discards an abandoned write once it has applied a later write of the same client. */
    private boolean isOutdated(Call put) {
        return history.calls().stream()
                .filter(later -> later.client().equals(put.client()) && later.began() > put.began())
                .map(timeline::versionOf)
                .anyMatch(version -> version != null && version <= entry.revision());
    }
}
