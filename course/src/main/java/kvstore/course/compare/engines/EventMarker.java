package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A background event during a workload. Events of one kind at most 2 ms apart are merged into one mark.
 *
 * @param fromMillis the start time relative to the workload's start, possibly negative; epoch time until the mark is
 *     assigned to a workload
 * @param toMillis the end time
 * @param count the number of merged events
 * @param millis their total duration
 */
record EventMarker(Kind kind, double fromMillis, double toMillis, int count, double millis) {
    private static final double GAP_MILLIS = 2;

    /** The event types, in the order in which plots show them. */
    enum Kind {
        FLUSH("flushes"),
        COMPACTION("compactions"),
        REWRITE("log rewrites"),
        STALL("write stalls"),
        COLLECTION("garbage collector");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** Returns the label used in plots. */
        String title() {
            return title;
        }
    }

    static EventMarker of(Kind kind, double fromMillis, double toMillis) {
        return new EventMarker(kind, fromMillis, toMillis, 1, toMillis - fromMillis);
    }

    /** Returns this mark with its times relative to {@code moment}. */
    EventMarker since(double moment) {
        return new EventMarker(kind, fromMillis - moment, toMillis - moment, count, millis);
    }

    /** Sorts the marks by kind and time, and merges adjacent marks of the same kind. */
    static List<EventMarker> joined(List<EventMarker> marks) {
        List<EventMarker> joined = new ArrayList<>();
        for (EventMarker mark : marks.stream()
                .sorted(Comparator.comparing(EventMarker::kind).thenComparingDouble(EventMarker::fromMillis))
                .toList()) {
            boolean adjacent = !joined.isEmpty()
                    && joined.getLast().kind == mark.kind
                    && mark.fromMillis - joined.getLast().toMillis <= GAP_MILLIS;
            joined.add(adjacent ? joined.removeLast().and(mark) : mark);
        }
        return joined;
    }

    private EventMarker and(EventMarker next) {
        return new EventMarker(
                kind, fromMillis, Math.max(toMillis, next.toMillis), count + next.count, millis + next.millis);
    }
}
