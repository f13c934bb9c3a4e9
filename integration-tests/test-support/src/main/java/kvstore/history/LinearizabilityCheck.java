package kvstore.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Linearizability check (rule 3, and P11 for a cluster): each call takes effect between its start and its end. Versions
 * give the order of the changes, so no search is needed. Each call is assigned the earliest revision consistent with
 * its response, and no call that starts after it has ended may be assigned an earlier one.
 */
final class LinearizabilityCheck {
    private final History history;
    private final Timeline timeline;

    /** Observations not yet processed, earliest first. */
    private final PriorityQueue<Known> coming = new PriorityQueue<>(Comparator.comparingLong(Known::time));

    /** The observations that raised the highest known revision, by time. */
    private final NavigableMap<Long, Known> byTime = new TreeMap<>();

    /** The same observations, by revision. */
    private final NavigableMap<Long, Known> byRevision = new TreeMap<>();

    /** By start time: the write with the lowest version among those that began at or after that time. */
    private final NavigableMap<Long, Call> firstOfLater = new TreeMap<>();

    /** An observation: at {@code time}, the witness knew that the cluster had reached {@code revision}. */
    record Known(long time, long revision, @Nullable Witness by) {
        private static final Known NOTHING = new Known(Long.MIN_VALUE, 0, null);
    }

    LinearizabilityCheck(History history, Timeline timeline) {
        this.history = history;
        this.timeline = timeline;
        for (List<Notification> watch : history.watches()) {
            for (Notification notification : watch) {
                notification.events().stream()
                        .mapToLong(Change::revision)
                        .max()
                        .ifPresent(revision -> coming.add(new Known(notification.began(), revision, notification)));
            }
        }
        Call first = null;
        for (int i = history.calls().size() - 1; i >= 0; i--) {
            Call call = history.calls().get(i);
            Long version = timeline.versionOf(call);
            if (version != null && (first == null || version < versionOf(first))) {
                first = call;
                firstOfLater.put(call.began(), call);
            }
        }
    }

    private long versionOf(Call call) {
        Long version = timeline.versionOf(call);
        return version == null ? Long.MAX_VALUE : version;
    }

    Optional<Violation> violation() {
        for (Call call : history.calls()) {
            learnUntil(call.began());
            Map.Entry<Long, Known> before = byTime.lowerEntry(call.began() - call.oldNanos());
            Known known = before == null ? Known.NOTHING : before.getValue();
            Optional<Violation> wrong = timeline.versionOf(call) == null ? look(call, known) : change(call, known);
            if (wrong.isPresent()) {
                return wrong;
            }
        }
        learnUntil(Long.MAX_VALUE);
        return Optional.empty();
    }

    private void learnUntil(long time) {
        for (Known next = coming.peek(); next != null && next.time() < time; next = coming.peek()) {
            coming.remove();
            if (byRevision.isEmpty() || next.revision() > byRevision.lastKey()) {
                byRevision.put(next.revision(), next);
                byTime.put(next.time(), next);
            }
        }
    }

    private void learn(Call call, long revision) {
        if (call.ended() != Call.NEVER) {
            coming.add(new Known(call.ended(), revision, call));
        }
    }

    private Optional<Violation> change(Call call, Known known) {
        long version = versionOf(call);
        if (version <= known.revision()) {
            return Optional.of(Violation.of(
                    "Rule 3: a request was done as version " + version + ", though version " + known.revision()
                            + " was known before it began",
                    known.by(),
                    call));
        }
        KeyState condition = call.request().condition();
        if (condition != null && !timeline.allows(condition, version - 1, call.ended())) {
            return Optional.of(Violation.of(
                    "Rule 4: a request was done, though its condition did not hold",
                    timeline.witnessOf(timeline.at(condition.key(), version - 1)),
                    call));
        }
        learn(call, version);
        return Optional.empty();
    }

    /** Checks a call that observed keys but is not known to have changed any. */
    private Optional<Violation> look(Call call, Known known) {
        if (call.outcome() == Call.Outcome.UNKNOWN) {
            return Optional.empty();
        }
        if (wasRefusedForNothing(call)) {
            return Optional.of(Violation.of("Rule 5: a request was refused, though its condition held", call));
        }
        Map.Entry<Long, Call> later = firstOfLater.higherEntry(call.ended());
        long end = later == null ? Long.MAX_VALUE : versionOf(later.getValue());
        Long revision = known.revision();
        while (revision != null && revision < end) {
            if (allows(call, revision)) {
                learn(call, revision);
                return Optional.empty();
            }
            revision = nextChange(call, revision);
        }
        List<Witness> witnesses = new ArrayList<>();
        witnesses.add(known.by());
        witnesses.add(call);
        for (KeyState seen : call.seen()) {
            witnesses.add(timeline.witnessOf(timeline.at(seen.key(), known.revision())));
        }
        if (revision != null && later != null) {
            witnesses.add(later.getValue());
        }
        return Optional.of(Violation.of(
                "Rule 3: what was seen was not so at any moment of the call", witnesses.toArray(Witness[]::new)));
    }

    private static boolean wasRefusedForNothing(Call call) {
        KeyState condition = call.request().condition();
        return call.outcome() == Call.Outcome.REFUSED
                && condition != null
                && call.request().touched() == null
                && call.seen().stream()
                        .allMatch(seen -> condition.fits(
                                seen.isAbsent() ? null : new Change(seen.version(), seen.key(), seen.value(), false)));
    }

    private boolean allows(Call call, long revision) {
        return call.seen().stream().allMatch(seen -> timeline.allows(seen, revision, call.ended()));
    }

    private @Nullable Long nextChange(Call call, long revision) {
        Long next = null;
        for (KeyState seen : call.seen()) {
            Long change = timeline.changesOf(seen.key()).higherKey(revision);
            next = next == null || (change != null && change < next) ? change : next;
        }
        return next;
    }

    /** Returns the first observation of this revision or a later one, or {@code null} if there is none. */
    @Nullable
    Known firstAfter(long revision) {
        Map.Entry<Long, Known> first = byRevision.ceilingEntry(revision);
        return first == null ? null : first.getValue();
    }
}
