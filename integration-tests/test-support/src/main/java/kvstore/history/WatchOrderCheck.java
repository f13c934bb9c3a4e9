package kvstore.history;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks rules 12 and 13: a watch delivers every change exactly once and in order, and delivers a batch atomically.
 * After a reset, it lists all entries as of one revision and continues from there.
 */
final class WatchOrderCheck {
    private final Timeline timeline;

    /** The revision up to which the watcher has received all changes. */
    private long heard;

    private @Nullable Notification last;
    private boolean resetting;

    /** The listing from the last reset, until it has been verified. */
    private @Nullable Map<String, KeyState> entries;

    private WatchOrderCheck(Timeline timeline) {
        this.timeline = timeline;
    }

    static Optional<Violation> violation(List<Notification> watch, Timeline timeline) {
        WatchOrderCheck order = new WatchOrderCheck(timeline);
        for (Notification notification : watch) {
            Optional<Violation> wrong = order.hear(notification);
            if (wrong.isPresent()) {
                return wrong;
            }
            order.last = notification;
        }
        return order.missing(Long.MAX_VALUE, null);
    }

    /** Whether a watch received every change between two revisions, that is, was not reset in that range. */
    static boolean hasAll(List<Notification> watch, long from, long until) {
        long heard = 0;
        boolean lost = false;
        boolean resetting = false;
        for (Notification notification : watch) {
            resetting |= notification.reset();
            lost |= notification.reset();
            if (!resetting && !notification.events().isEmpty()) {
                if (lost && heard < until && notification.events().get(0).revision() > from) {
                    return false;
                }
                lost = false;
                heard = notification
                        .events()
                        .get(notification.events().size() - 1)
                        .revision();
            }
            resetting &= !notification.ready();
        }
        return !lost || heard >= until;
    }

    private Optional<Violation> hear(Notification notification) {
        if (notification.reset()) {
            entries = new TreeMap<>();
            resetting = true;
        }
        if (!resetting) {
            return follow(notification);
        }
        for (Change entry : notification.events()) {
            if (entries != null) {
                entries.put(entry.key(), new KeyState(entry.key(), entry.revision(), entry.value()));
            }
        }
        resetting = !notification.ready();
        return Optional.empty();
    }

    private Optional<Violation> follow(Notification notification) {
        Map<Long, Map<String, Change>> told = new TreeMap<>();
        long before = 0;
        for (Change event : notification.events()) {
            if (event.revision() < before) {
                return Optional.of(Violation.of("Rule 12: changes were told in a wrong order", notification));
            }
            before = event.revision();
            told.computeIfAbsent(before, revision -> new TreeMap<>()).put(event.key(), event);
        }
        for (Map.Entry<Long, Map<String, Change>> revision : told.entrySet()) {
            Optional<Violation> wrong = follow(revision.getKey(), revision.getValue(), notification);
            if (wrong.isPresent()) {
                return wrong;
            }
        }
        return Optional.empty();
    }

    private Optional<Violation> follow(long revision, Map<String, Change> changes, Notification notification) {
        if (revision <= heard) {
            return Optional.of(
                    Violation.of("Rule 12: version " + revision + " was delivered again", last, notification));
        }
        Optional<Violation> missing = missing(revision, notification);
        if (missing.isEmpty() && !changes.equals(timeline.all().get(revision))) {
            return Optional.of(Violation.of("Rule 12: a batch was not told in one piece", last, notification));
        }
        heard = revision;
        return missing;
    }

    /** Checks that nothing before a revision was omitted. */
    private Optional<Violation> missing(long revision, @Nullable Notification notification) {
        Map<String, KeyState> begun = entries;
        entries = null;
        if (begun != null) {
            long listed = Objects.requireNonNull(last).began();
            boolean right = timeline.keys().stream()
                    .allMatch(key ->
                            timeline.allows(begun.getOrDefault(key, KeyState.absent(key)), revision - 1, listed));
            return right
                    ? Optional.empty()
                    : Optional.of(Violation.of(
                            "Rule 13: the entries after a reset, and the changes that came next, do not fit together",
                            last,
                            notification));
        }
        Map.Entry<Long, Map<String, Change>> next = timeline.all().higherEntry(heard);
        if (next == null || next.getKey() >= revision) {
            return Optional.empty();
        }
        Witness other = next.getValue().values().stream()
                .findFirst()
                .map(timeline::witnessOf)
                .orElse(null);
        return Optional.of(
                Violation.of("Rule 12: a watch has left out version " + next.getKey(), last, other, notification));
    }
}
