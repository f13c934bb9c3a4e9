package kvstore.course.learn;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import kvstore.cli.terminal.Suggestion;

/** A week of the learning path that has exercises. */
public enum Week {
    WEEK1("week1-wal"),
    WEEK2("week2-lsm"),
    WEEK3("week3-compaction"),
    WEEK4("week4-network"),
    WEEK5("week5-hashing"),
    WEEK6("week6-replication"),
    WEEK7("week7-raft"),
    WEEK8("week7-raft"),
    WEEK9("week9-cluster"),
    WEEK10("week10-production"),
    WEEK11("week11-transactions"),
    WEEK12("week12-etcd");

    private final String module;

    Week(String module) {
        this.module = module;
    }

    /** Returns the week {@code week1} or {@code 1}, or throws an {@link IllegalArgumentException} that lists the valid names. */
    public static Week named(String name) {
        return Arrays.stream(values())
                .filter(week -> week.toString().equals(name) || week.toString().equals("week" + name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there are no exercises of '" + name + "', only of "
                        + String.join(", ", names()) + Suggestion.phrase(name, names())));
    }

    /** The following week; empty for the last. */
    Optional<Week> next() {
        return Arrays.stream(values()).filter(week -> week.compareTo(this) > 0).findFirst();
    }

    /** The names of all weeks. */
    public static List<String> names() {
        return Arrays.stream(values()).map(Week::toString).toList();
    }

    /** The directory of the module that is built in this week. */
    public String module() {
        return module;
    }

    /** The name of the module's POM in a working copy. */
    String pom() {
        return module + "/" + Checksums.POM;
    }

    /** Returns the artifact that is built in a module's directory. */
    static String artifactOf(String module) {
        return module.substring(module.lastIndexOf('/') + 1);
    }

    /**
     * Whether another week, such as {@code week8}, uses the same module. A working copy keeps that week's solutions.
     */
    boolean sharesModuleWith(String other) {
        return Arrays.stream(values()).anyMatch(week -> week.toString().equals(other) && week.module.equals(module));
    }

    /** Whether this week builds Raft nodes that {@code kv raft} can run. */
    public boolean hasNodes() {
        return this == WEEK7 || this == WEEK8;
    }

    /** Whether {@code kv learn run} can start this week's program. */
    public boolean hasProcesses() {
        return compareTo(WEEK4) >= 0 && this != WEEK11;
    }

    /** Returns the earlier weeks, in other modules, on whose code a track of this week runs. */
    List<Week> prerequisites(Track track) {
        if (hasEngine()) {
            return withEngines().subList(0, withEngines().indexOf(this));
        }
        if (track != Track.MAIN || !hasProcesses()) {
            return List.of();
        }
        if (this == WEEK9) {
            return List.of(WEEK1, WEEK2, WEEK3, WEEK4, WEEK5, WEEK8);
        }
        if (this == WEEK10) {
            return List.of(WEEK1, WEEK2, WEEK3, WEEK4, WEEK5, WEEK8, WEEK9);
        }
        return this == WEEK4 ? withEngines() : List.of(WEEK1, WEEK2, WEEK3, WEEK4);
    }

    /** The weeks in which the student builds one store. */
    static Set<Week> ofOwnStore() {
        return EnumSet.range(WEEK1, WEEK10);
    }

    /** Whether this week builds a storage engine. */
    boolean hasEngine() {
        return withEngines().contains(this);
    }

    /** Whether this week is one project, whose classes the student designs. */
    boolean isProject() {
        return this == WEEK9;
    }

    /** The weeks that build an engine, in order. Each engine builds on those before it. */
    static List<Week> withEngines() {
        return List.of(WEEK1, WEEK2, WEEK3);
    }

    /** Returns the name, such as {@code week1}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
