package kvstore.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The timeline history of a store: the sequence of leadership periods ({@link Timeline}s) and where each one starts. It
 * is used to detect divergence. One replica is a prefix of another if both know the timeline of the first replica's
 * last operation, and that operation is not past the end of the timeline.
 *
 * @param store the store ID, shared by the leader and all its replicas
 * @param timelines the timelines, oldest first; never empty
 */
record Lineage(long store, List<Timeline> timelines) {
    /** The number of timelines to retain. A standby on an older timeline needs a new full copy. */
    private static final int MAX_TIMELINES = 1_000;

    /**
     * A timeline: a period in which one process was the store's leader.
     *
     * @param id a random ID, so that leaders that are unaware of each other never share one
     * @param epoch the number of earlier promotions, plus one
     * @param after the last operation before this timeline
     */
    record Timeline(long id, int epoch, long after) {}

    Lineage {
        timelines = List.copyOf(timelines);
        if (timelines.isEmpty()) {
            throw new IllegalArgumentException("a lineage needs at least one timeline: timelines=0");
        }
    }

    /** Returns the initial lineage, for a store that gets its first standby. */
    static Lineage begin(long store, long timeline) {
        return new Lineage(store, List.of(new Timeline(timeline, 1, 0)));
    }

    Timeline newest() {
        return timelines.getLast();
    }

    /** Returns the timeline in which an operation was written. */
    Timeline of(long operation) {
        for (int i = timelines.size() - 1; i > 0; i--) {
            if (timelines.get(i).after() < operation) {
                return timelines.get(i);
            }
        }
        return timelines.get(0);
    }

    /**
     * Returns the last operation of a timeline.
     *
     * @param lastOperation the store's last operation
     * @return empty if the timeline is not in this lineage
     */
    OptionalLong endOf(long timeline, long lastOperation) {
        for (int i = 0; i < timelines.size(); i++) {
            if (timelines.get(i).id() == timeline) {
                return OptionalLong.of(
                        i + 1 < timelines.size() ? timelines.get(i + 1).after() : lastOperation);
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Returns the lineage of a standby after its promotion to leader.
     *
     * @param id the ID of the new timeline
     * @param lastOperation the standby's last operation
     */
    Lineage promoted(long id, long lastOperation) {
        return with(new Timeline(id, newest().epoch() + 1, lastOperation));
    }

    /**
     * Returns this lineage with a new timeline that starts after the last operation. Timelines without writes are
     * dropped, except the first, which is the only one that a replica of an empty store can refer to.
     */
    Lineage with(Timeline timeline) {
        List<Timeline> all = new ArrayList<>(timelines);
        all.removeIf(earlier -> earlier.after() >= timeline.after() && !earlier.equals(timelines.get(0)));
        all.add(timeline);
        return new Lineage(store, all.subList(Math.max(0, all.size() - MAX_TIMELINES), all.size()));
    }

    kvstore.replication.v1.Lineage toMessage() {
        kvstore.replication.v1.Lineage.Builder message =
                kvstore.replication.v1.Lineage.newBuilder().setStore(store);
        timelines.forEach(timeline -> message.addReigns(kvstore.replication.v1.Reign.newBuilder()
                .setId(timeline.id())
                .setEpoch(timeline.epoch())
                .setAfter(timeline.after())));
        return message.build();
    }

    static Lineage of(kvstore.replication.v1.Lineage message) {
        return new Lineage(
                message.getStore(),
                message.getReignsList().stream()
                        .map(timeline -> new Timeline(timeline.getId(), timeline.getEpoch(), timeline.getAfter()))
                        .toList());
    }
}
