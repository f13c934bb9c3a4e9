package kvstore.linearizable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A linearizability checker for guarantee P11. A history is linearizable if its calls have a total order in which each
 * takes effect between its invocation and its response, and each read sees exactly the preceding writes. A batch counts
 * as one write and a scan as one read, so a torn batch or an inconsistent scan is a violation.
 */
public final class Linearizability {
    private Linearizability() {}

    /** Returns a description of the violation, or empty if the history is linearizable. */
    public static Optional<String> violation(History history) {
        return counterexample(history).map(small -> explain(small, small.describe()));
    }

    /** Like {@link #violation(History)}, with times relative to {@code start}. */
    public static Optional<String> violation(History history, long start) {
        return counterexample(history).map(small -> explain(small, small.describe(start)));
    }

    /** Like {@link #violation(History)}, for a simulation whose times are the numbers of its steps. */
    public static Optional<String> violationInSteps(History history) {
        return counterexample(history).map(small -> explain(small, small.describe(step -> "step " + step)));
    }

    /** Returns whether the history is linearizable. */
    public static boolean holds(History history) {
        return new LinearizationSearch(history).run();
    }

    /**
     * Returns a reduced history that is still not linearizable, for custom reporting, or empty if the history is
     * linearizable.
     */
    public static Optional<History> counterexample(History history) {
        return holds(history) ? Optional.empty() : Optional.of(shrink(history));
    }

    private static String explain(History small, String calls) {
        LinearizationSearch search = new LinearizationSearch(small);
        search.run();
        return verdict(small) + "\n" + calls + search.describeDeadEnd();
    }

    private static String verdict(History history) {
        for (String key : history.keys()) {
            if (!new LinearizationSearch(history.of(key)).run()) {
                return "P11: no order of the calls explains what was seen of key " + key + " alone:";
            }
        }
        return "P11: each key alone has an order, but no order of whole batches and reads of one moment explains them all:";
    }

    /**
     * Removes the calls that are not needed for the violation. Only calls that changed nothing and puts that no other
     * call depends on are candidates, because removing another put or a deletion could introduce a violation.
     */
    private static History shrink(History history) {
        History small = history;
        for (int i = history.events().size() - 1; i >= 0; i--) {
            Event event = history.events().get(i);
            if (!event.kind().changes() || isUnread(event, small)) {
                List<Event> fewer = new ArrayList<>(small.events());
                fewer.remove(event);
                History without = new History(small.initial(), fewer);
                if (!new LinearizationSearch(without).run()) {
                    small = without;
                }
            }
        }
        return new History(read(small), small.events());
    }

    private static boolean isUnread(Event write, History history) {
        return write.entries().entrySet().stream()
                .allMatch(entry -> entry.getValue() != null
                        && history.events().stream()
                                .filter(event -> event.dependsOn(entry.getKey(), entry.getValue()))
                                .allMatch(event -> event.kind() == Event.Kind.REFUSED
                                        && isOverwritten(write, event, entry.getKey(), history)));
    }

    /** Returns whether the key was definitely written again between the two calls. */
    private static boolean isOverwritten(Event write, Event later, String key, History history) {
        return history.events().stream()
                .anyMatch(between -> between.kind().changes()
                        && between.entries().containsKey(key)
                        && between.called() > write.returned()
                        && between.returned() < later.called());
    }

    /** Returns the initial entries of the keys that some call uses. */
    private static Map<String, String> read(History history) {
        TreeMap<String, @Nullable String> named = new TreeMap<>();
        history.events().forEach(event -> named.putAll(event.entries()));
        TreeMap<String, String> initial = new TreeMap<>(history.initial());
        initial.keySet().retainAll(named.keySet());
        return initial;
    }
}
