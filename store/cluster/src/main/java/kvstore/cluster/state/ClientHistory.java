package kvstore.cluster.state;

import java.util.ArrayList;
import java.util.List;
import kvstore.cluster.v1.Client;
import kvstore.cluster.v1.Outcomes;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of the writes that one client may still retry. Run-length encoded: writes that arrive in order get
 * consecutive versions, so a few runs hold hundreds of outcomes.
 */
final class ClientHistory {
    private final List<Run> runs = new ArrayList<>();
    private long lastSeenMillis;
    private long waitingFrom;
    private String user = "";
    private boolean changed;

    /** Consecutive request numbers with consecutive versions, or a single rejected write. */
    private static final class Run {
        private final long number;
        private long count;
        private final long version;
        private final int refusedCondition;

        Run(long number, long count, long version, int refusedCondition) {
            this.number = number;
            this.count = count;
            this.version = version;
            this.refusedCondition = refusedCondition;
        }

        boolean has(long other) {
            return other >= number && other < number + count;
        }

        boolean isFollowedBy(long nextNumber, Outcome next) {
            return refusedCondition == 0
                    && next.refusedCondition() == 0
                    && nextNumber == number + count
                    && next.version() == version + count;
        }

        Outcome outcomeOf(long wanted) {
            return refusedCondition == 0
                    ? Outcome.done(version + wanted - number)
                    : Outcome.refused(refusedCondition, version, null);
        }
    }

    static ClientHistory of(Client stored) {
        ClientHistory history = new ClientHistory();
        history.lastSeenMillis = stored.getLastSeenMillis();
        history.waitingFrom = stored.getWaitingFrom();
        history.user = stored.getUser();
        for (Outcomes run : stored.getOutcomesList()) {
            history.runs.add(new Run(run.getNumber(), run.getCount(), run.getVersion(), run.getRefusedCondition()));
        }
        return history;
    }

    Client toStored() {
        Client.Builder stored = Client.newBuilder()
                .setLastSeenMillis(lastSeenMillis)
                .setWaitingFrom(waitingFrom)
                .setUser(user);
        for (Run run : runs) {
            stored.addOutcomes(Outcomes.newBuilder()
                    .setNumber(run.number)
                    .setCount(run.count)
                    .setVersion(run.version)
                    .setRefusedCondition(run.refusedCondition));
        }
        return stored.build();
    }

    long lastSeenMillis() {
        return lastSeenMillis;
    }

    /**
     * Returns whether a user may write under this client ID. The first user to write owns it. Another user could
     * otherwise use up future request numbers, and the owner's writes would be dropped as duplicates.
     */
    boolean belongsTo(String writer) {
        if (runs.isEmpty() && waitingFrom == 0) {
            user = writer;
        }
        return user.equals(writer);
    }

    /** Records activity of the client, and drops the outcomes that it no longer waits for. */
    void seen(long clockMillis, long nowWaitingFrom) {
        lastSeenMillis = clockMillis;
        changed = true;
        if (nowWaitingFrom > waitingFrom) {
            waitingFrom = nowWaitingFrom;
            runs.removeIf(run -> run.number + run.count <= waitingFrom);
        }
    }

    /**
     * Returns the outcome of a duplicate write, or {@code null} for a new write. A rejection omits the key's current
     * state.
     */
    @Nullable
    Outcome outcomeOf(long number) {
        if (number < waitingFrom) {
            return new Outcome(Outcome.Kind.OUTDATED, 0);
        }
        for (int i = runs.size() - 1; i >= 0; i--) {
            Run run = runs.get(i);
            if (run.has(number)) {
                return run.outcomeOf(number);
            }
        }
        return null;
    }

    /** @param outcome {@code DONE} or {@code REFUSED} */
    void remember(long number, Outcome outcome) {
        Run last = runs.isEmpty() ? null : runs.getLast();
        if (last != null && last.isFollowedBy(number, outcome)) {
            last.count++;
        } else {
            runs.add(new Run(number, 1, outcome.version(), outcome.refusedCondition()));
        }
    }

    /** Returns and clears the dirty flag. */
    boolean takeChanged() {
        boolean before = changed;
        changed = false;
        return before;
    }
}
