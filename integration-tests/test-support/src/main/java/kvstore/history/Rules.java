package kvstore.history;

import java.util.List;
import java.util.Optional;

/** Checks a history against the cluster's consistency rules. */
public final class Rules {
    private Rules() {}

    /** Returns the first violation found; empty if the history is consistent. */
    public static Optional<Violation> violation(History history) {
        Timeline timeline = new Timeline(history);
        Optional<Violation> wrong = timeline.contradiction();
        LinearizabilityCheck moments = new LinearizabilityCheck(history, timeline);
        if (wrong.isEmpty()) {
            wrong = moments.violation();
        }
        if (wrong.isEmpty()) {
            wrong = new ExpiryCheck(history, timeline).violation(moments);
        }
        for (List<Notification> watch : history.watches()) {
            if (wrong.isEmpty()) {
                wrong = WatchOrderCheck.violation(watch, timeline);
            }
        }
        return wrong;
    }
}
