package kvstore.course.gym.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kvstore.course.gym.SeededRandom;

/**
 * A fault injected for a time interval.
 *
 * @param beginMicros the start time, relative to the start of the load
 * @param endMicros the end time, on the same scale
 * @param nodes the affected nodes
 */
public record Fault(Kind kind, long beginMicros, long endMicros, Set<String> nodes) {
    /** The type of fault. */
    public enum Kind {
        /** The nodes are partitioned from the rest of the cluster. */
        PARTITION,
        /** The processes are suspended and later resumed. */
        PAUSE,
        /** The processes are killed and later restarted. Only their files survive. */
        KILL,
        /**
         * The processes are paused and partitioned, and resume before the partition heals. Unlike either fault alone,
         * this leaves a replaced leader running without knowing of its successor.
         */
        SUSPEND
    }

    /**
     * Generates a random schedule of non-overlapping faults. Every kind occurs once before any kind repeats.
     *
     * @param interval the mean duration of a fault, and of the gap between two faults
     */
    public static List<Fault> draw(
            List<Kind> kinds, Duration interval, Duration time, List<String> nodes, SeededRandom random) {
        List<Fault> faults = new ArrayList<>();
        List<Kind> unused = new ArrayList<>();
        long limit = time.toNanos() / 1000;
        for (long begin = gap(interval, random); !kinds.isEmpty() && begin < limit; ) {
            long end = Math.min(limit, begin + gap(interval, random));
            if (unused.isEmpty()) {
                unused.addAll(kinds);
            }
            Kind kind = unused.remove(random.next("kind of fault", unused.size()));
            if (kind != Kind.PARTITION) {
                faults.add(
                        new Fault(kind, begin, end, Set.of(nodes.get(random.next("nodes of a fault", nodes.size())))));
            } else if (nodes.size() > 1) {
                faults.add(new Fault(kind, begin, end, side(nodes, random)));
            }
            begin = end + gap(interval, random);
        }
        return faults;
    }

    private static long gap(Duration interval, SeededRandom random) {
        return Math.round(interval.toNanos() / 1000.0 * (0.5 + random.next("time of a fault")));
    }

    /** Picks one side of a partition: at least one node, and at most half of them. */
    private static Set<String> side(List<String> nodes, SeededRandom random) {
        List<String> left = new ArrayList<>(nodes);
        Set<String> side = new TreeSet<>();
        for (int size = 1 + random.next("nodes of a fault", nodes.size() / 2); size > 0; size--) {
            side.add(left.remove(random.next("nodes of a fault", left.size())));
        }
        return side;
    }

    /** Whether this fault drops messages between the two nodes. */
    boolean cuts(String one, String other) {
        return (kind == Kind.PARTITION || kind == Kind.SUSPEND) && nodes.contains(one) != nodes.contains(other);
    }

    /** Returns when the processes of a {@link Kind#SUSPEND} resume. */
    long resumeMicros() {
        return beginMicros + (endMicros - beginMicros) * 2 / 3;
    }

    /** Formats the fault, such as {@code partition: n1 n3 | the others}. */
    @Override
    public String toString() {
        String names = String.join(" ", new TreeSet<>(nodes));
        return switch (kind) {
            case PARTITION -> "partition: " + names + " | the others";
            case PAUSE -> "paused: " + names;
            case KILL -> "killed: " + names;
            case SUSPEND -> "suspended: " + names;
        };
    }
}
