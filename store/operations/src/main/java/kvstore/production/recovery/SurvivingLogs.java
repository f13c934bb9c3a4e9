package kvstore.production.recovery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kvstore.consensus.LogPosition;

/**
 * The intact log entries of one Raft group on several nodes, from which the most up-to-date log is assembled.
 *
 * <p>Raft's log matching property makes that safe: two logs with an entry of the same term and index agree on all
 * earlier entries, and so do two logs with adjacent entries of one term, which one leader has written.
 *
 * <p>Not thread-safe.
 *
 * @param <N> a node
 */
final class SurvivingLogs<N> {
    /** Raft's order of logs by their last entry. */
    static final Comparator<LogPosition> UP_TO_DATE =
            Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

    private final List<Run<N>> runs = new ArrayList<>();

    /** Consecutive entries of one node's log, with both ends; the last one has the given term. */
    record Run<N>(N node, long first, long last, long term) {
        LogPosition end() {
            return new LogPosition(term, last);
        }
    }

    /** Adds an entry. Add all entries of a node together, in order. */
    void add(N node, LogPosition entry) {
        Run<N> last = runs.isEmpty() ? null : runs.getLast();
        if (last != null && last.node.equals(node) && last.term == entry.term() && last.last + 1 == entry.index()) {
            runs.set(runs.size() - 1, new Run<>(node, last.first, entry.index(), entry.term()));
        } else {
            runs.add(new Run<>(node, entry.index(), entry.index(), entry.term()));
        }
    }

    /** Returns whether some log has an entry that is more up to date than a position. */
    boolean hasAfter(LogPosition position) {
        return runs.stream().anyMatch(run -> UP_TO_DATE.compare(run.end(), position) > 0);
    }

    /** Returns the most up-to-date sequence of entries that continues a store, whose entries are all committed. */
    List<Run<N>> after(LogPosition store) {
        Set<Run<N>> visited = new HashSet<>();
        return runs.stream()
                .sorted(Comparator.comparing((Run<N> run) -> run.end(), UP_TO_DATE.reversed()))
                .flatMap(run -> pathTo(run, store, visited).stream())
                .findFirst()
                .orElse(List.of());
    }

    /** Searches backwards from a run. A run that was visited before has no path, because the first path ends the search. */
    private Optional<List<Run<N>>> pathTo(Run<N> run, LogPosition store, Set<Run<N>> visited) {
        if (run.last <= store.index() || run.term < store.term() || !visited.add(run)) {
            return Optional.empty();
        }
        List<Run<N>> before =
                runs.stream().filter(other -> precedes(other, run)).toList();
        if (run.first <= store.index() + 1) {
            boolean matches = run.first <= store.index()
                    ? run.term == store.term()
                    : before.stream().allMatch(other -> other.term == store.term());
            return matches
                    ? Optional.of(List.of(new Run<>(run.node, store.index() + 1, run.last, run.term)))
                    : Optional.empty();
        }
        for (Run<N> other : before) {
            Optional<List<Run<N>>> path = pathTo(other, store, visited);
            if (path.isPresent()) {
                return Optional.of(continued(path.get(), run));
            }
        }
        return Optional.empty();
    }

    private boolean precedes(Run<N> earlier, Run<N> later) {
        return earlier.term == later.term
                ? earlier.first < later.first && later.first <= earlier.last + 1
                : earlier.node.equals(later.node) && earlier.last + 1 == later.first;
    }

    private List<Run<N>> continued(List<Run<N>> path, Run<N> next) {
        List<Run<N>> longer = new ArrayList<>(path);
        Run<N> last = longer.removeLast();
        if (last.node.equals(next.node)) {
            longer.add(new Run<>(next.node, last.first, next.last, next.term));
        } else {
            longer.add(new Run<>(last.node, last.first, next.first - 1, last.term)); // the rest may be uncommitted
            longer.add(next);
        }
        return longer;
    }
}
