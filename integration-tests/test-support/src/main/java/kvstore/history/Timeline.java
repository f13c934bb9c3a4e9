package kvstore.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All observed changes, in version order. Values are unique and identify their writers, so a request without a response
 * is known to have been applied if any client read its value.
 */
final class Timeline {
    private final History history;
    private final Map<String, Call> writers = new HashMap<>();

    /** The version written by each request that is known to have been applied. */
    private final IdentityHashMap<Call, Long> versions = new IdentityHashMap<>();

    private final Set<Long> explained = new HashSet<>();

    private final Map<String, NavigableMap<Long, Change>> byKey = new TreeMap<>();
    private final NavigableMap<Long, Map<String, Change>> byRevision = new TreeMap<>();
    private final Map<Change, Witness> firstWitnesses = new HashMap<>();
    private @Nullable Violation contradiction;

    Timeline(History history) {
        this.history = history;
        for (Call call : history.calls()) {
            call.request().changes().values().stream()
                    .filter(value -> value != null)
                    .forEach(value -> writers.put(value, call));
        }
        for (Call call : history.calls()) {
            if (call.version() > 0) {
                add(call, call.version(), call);
            }
        }
        for (Call call : history.calls()) {
            for (KeyState seen : call.seen()) {
                if (seen.version() > 0 && seen.value() != null) {
                    add(Change.put(seen.version(), seen.key(), seen.value()), call);
                }
            }
        }
        for (List<Notification> watch : history.watches()) {
            watch.forEach(notification -> notification.events().forEach(event -> add(event, notification)));
        }
        byKey.keySet().forEach(this::countDeletions);
    }

    /** Records that, according to {@code source}, a request was applied at this version. */
    private void add(Call done, long version, Witness source) {
        explained.add(version);
        Long before = versions.putIfAbsent(done, version);
        if (before == null) {
            done.request().changes().forEach((key, value) -> add(new Change(version, key, value, false), source));
        } else if (before != version) {
            contradict("Rule 8: a request was done twice, as version " + before + " and " + version, done, source);
        }
    }

    private void add(Change change, Witness source) {
        Change known =
                byKey.computeIfAbsent(change.key(), key -> new TreeMap<>()).putIfAbsent(change.revision(), change);
        if (known != null) {
            if (!known.equals(change)) {
                contradict("Rule 2: two changes of a key have the same version", firstWitnesses.get(known), source);
            }
            return;
        }
        firstWitnesses.put(change, source);
        byRevision
                .computeIfAbsent(change.revision(), revision -> new TreeMap<>())
                .put(change.key(), change);
        if (change.value() != null) {
            addWriter(change, change.value(), source);
        }
    }

    private void addWriter(Change change, String value, Witness source) {
        Call writer = writers.get(value);
        if (writer == null || !value.equals(writer.request().changes().get(change.key()))) {
            contradict("Rule 3: no request has put " + change, source);
        } else if (writer.outcome() == Call.Outcome.REFUSED) {
            contradict("Rule 5: a refused request has changed something", writer, source);
        } else {
            add(writer, change.revision(), source);
        }
    }

    /**
     * Checks that the key was not deleted more often than requested. Only the count can be checked, because a deletion
     * has no value that identifies its writer.
     */
    private void countDeletions(String key) {
        List<Change> unexplained = changesOf(key).values().stream()
                .filter(change -> change.isGone() && !change.expired() && !explained.contains(change.revision()))
                .toList();
        long unanswered = unansweredDeletions(key, Long.MAX_VALUE);
        if (unexplained.size() > unanswered) {
            contradict(
                    "Rule 8: " + key + " was deleted more often than requested",
                    unexplained.stream().map(firstWitnesses::get).toArray(Witness[]::new));
        }
    }

    private long unansweredDeletions(String key, long before) {
        return history.calls().stream()
                .filter(call -> call.began() < before
                        && call.outcome() == Call.Outcome.UNKNOWN
                        && call.request().deletes(key)
                        && !versions.containsKey(call))
                .count();
    }

    private void contradict(String rule, @Nullable Witness... witnesses) {
        if (contradiction == null) {
            contradiction = Violation.of(rule, witnesses);
        }
    }

    /** Returns the first contradiction among the observations, if any. */
    Optional<Violation> contradiction() {
        return Optional.ofNullable(contradiction);
    }

    /** Returns the version that a call wrote, or {@code null} if it wrote nothing or the version is unknown. */
    @Nullable
    Long versionOf(Call call) {
        return versions.get(call);
    }

    /** Returns the call that put an entry. */
    @Nullable
    Call writerOf(Change entry) {
        return writers.get(String.valueOf(entry.value()));
    }

    /** Returns the first recorded witness of a change. */
    @Nullable
    Witness witnessOf(@Nullable Change change) {
        return change == null ? null : firstWitnesses.get(change);
    }

    NavigableMap<Long, Change> changesOf(String key) {
        return byKey.getOrDefault(key, new TreeMap<>());
    }

    /** All changes, by revision and then by key. */
    NavigableMap<Long, Map<String, Change>> all() {
        return byRevision;
    }

    Collection<String> keys() {
        return byKey.keySet();
    }

    List<Change> expired() {
        List<Change> expired = new ArrayList<>();
        byKey.values()
                .forEach(changes ->
                        changes.values().stream().filter(Change::expired).forEach(expired::add));
        return expired;
    }

    /** Returns the last change of a key at or before a revision. */
    @Nullable
    Change at(String key, long revision) {
        Map.Entry<Long, Change> last = changesOf(key).floorEntry(revision);
        return last == null ? null : last.getValue();
    }

    /**
     * Whether a key may have had the given state at a revision.
     *
     * @param time when the state was observed
     */
    boolean allows(KeyState sight, long revision, long time) {
        Change last = at(sight.key(), revision);
        return sight.fits(last) || (sight.isAbsent() && last != null && mayHaveGone(last, time));
    }

    /** Whether an entry may have been deleted or expired unobserved, while every watch had a gap. */
    private boolean mayHaveGone(Change entry, long time) {
        Long next = changesOf(entry.key()).higherKey(entry.revision());
        long until = next == null ? Long.MAX_VALUE : next;
        return history.watches().stream().noneMatch(watch -> WatchOrderCheck.hasAll(watch, entry.revision(), until))
                && (unansweredDeletions(entry.key(), time) > 0
                        || new ExpiryCheck(history, this).earliest(entry) <= time
                        || new UnseenExpiry(history, this, entry).isPossible(until, time));
    }
}
