package kvstore.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A disk fault, its place, and the circumstances in which a node meets it. */
record Combination(Fault fault, Place place, Activity activity, Role role, Layout layout) {
    /** All values of each component. */
    static final List<List<Enum<?>>> DIMENSIONS = Stream.<Enum<?>[]>of(
                    Fault.values(), Place.values(), Activity.values(), Role.values(), Layout.values())
            .map(values -> List.<Enum<?>>of(values))
            .toList();

    enum Fault {
        FLIPPED_BIT,
        READ_ERROR_ONCE,
        /** A permanent read error. */
        BAD_SECTOR,
        HUNG_READ,
        HUNG_FSYNC,
        FULL_DISK;

        boolean affectsWrites() {
            return this == HUNG_FSYNC || this == FULL_DISK;
        }
    }

    enum Place {
        /** A data block of a table; for a fault that affects writes, all tables. */
        DATA,
        INDEX,
        FOOTER,
        TTL_INDEX,
        LOG
    }

    enum Activity {
        IDLE,
        CONDITIONAL_WRITES,
        EXPIRY,
        /** A shard's replica moves to another node, or a node joins an unsharded cluster. */
        MOVE,
        BALANCE,
        REPAIR_SOURCE,
        REPAIR_TARGET
    }

    /** The role of the faulty node in the affected Raft group, when the activity begins. */
    enum Role {
        LEADER,
        FOLLOWER
    }

    enum Layout {
        UNSHARDED,
        SHARDED
    }

    /** Returns all meaningful combinations. */
    static List<Combination> all() {
        List<Combination> all = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            for (Place place : Place.values()) {
                for (Activity activity : Activity.values()) {
                    for (Role role : Role.values()) {
                        for (Layout layout : Layout.values()) {
                            all.add(new Combination(fault, place, activity, role, layout));
                        }
                    }
                }
            }
        }
        return all.stream().filter(Combination::isMeaningful).toList();
    }

    /** A write fault affects whole files, and a cluster is sharded only once. */
    private boolean isMeaningful() {
        return (!fault.affectsWrites() || place == Place.DATA || place == Place.LOG)
                && !(activity == Activity.BALANCE && isSharded());
    }

    /**
     * Returns the combinations that have the comma-separated values. Values of the same dimension are alternatives.
     *
     * @throws IllegalArgumentException if a value is unknown, or if no combination matches
     */
    static List<Combination> matching(String words) {
        Map<Class<?>, List<Enum<?>>> wanted = Stream.of(words.split(",", -1))
                .map(String::strip)
                .<Enum<?>>map(Combination::valueOf)
                .collect(Collectors.groupingBy(Enum::getDeclaringClass));
        List<Combination> matching = all().stream()
                .filter(each -> wanted.values().stream()
                        .allMatch(alternatives -> alternatives.stream().anyMatch(each.values()::contains)))
                .toList();
        if (matching.isEmpty()) {
            throw new IllegalArgumentException("hung-fsync and full-disk apply only to data and log, and balance only"
                    + " to an unsharded cluster: combination=" + words);
        }
        return matching;
    }

    private static Enum<?> valueOf(String word) {
        List<Enum<?>> known = DIMENSIONS.stream().flatMap(List::stream).toList();
        return known.stream()
                .filter(value -> Damage.word(value).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the values are " + words(known) + ": value=" + word));
    }

    private static String words(List<Enum<?>> values) {
        return values.stream().map(Damage::word).collect(Collectors.joining(","));
    }

    List<Enum<?>> values() {
        return List.of(fault, place, activity, role, layout);
    }

    boolean isSharded() {
        return layout == Layout.SHARDED;
    }

    /** Returns the form that {@link #matching} accepts. */
    @Override
    public String toString() {
        return words(values());
    }
}
