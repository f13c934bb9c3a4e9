package kvstore.course.learn;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.cli.terminal.Suggestion;
import org.jspecify.annotations.Nullable;

/** A week of the learning path that has exercises. */
public enum Week {
    WEEK1("week1-wal", List.of("store/wal"), "kvstore.map.MapEngine"),
    WEEK2("week2-lsm", List.of("store/lsm"), "kvstore.lsm.LsmEngine"),
    WEEK3("week3-compaction", List.of("store/leveled"), "kvstore.leveled.LeveledEngine"),
    WEEK4("week4-network", "store/client", "store/server", "store/redis"),
    WEEK5("week5-hashing", "store/sharded"),
    WEEK6("week6-replication", "store/standby"),
    WEEK7("week7-raft"),
    WEEK8("week7-raft"),
    WEEK9("week9-cluster", "store/cluster"),
    WEEK10("week10-production", "store/operations"),
    WEEK11("week11-transactions", "store/view"),
    WEEK12("week12-etcd", "store/etcd");

    private final String module;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<String> counterparts;

    private final Optional<String> engine;

    Week(String module, List<String> counterparts, @Nullable String engine) {
        this.module = module;
        this.counterparts = counterparts;
        this.engine = Optional.ofNullable(engine);
    }

    /**
     * Creates a week that builds no engine. Its modules may need generated code and their tests may take minutes, so a
     * check compiles and runs only the exercises' tests and their dependencies. The student's example test is in {@code
     * weekN.first-test}.
     */
    Week(String module, String... counterparts) {
        this(module, List.of(counterparts), null);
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

    /** The directories of the production store's modules on the same subject. They have {@link #trackOnRequest}. */
    List<String> counterparts() {
        return counterparts;
    }

    /** The week's module, and then its counterparts. */
    List<String> bothHalves() {
        return Stream.concat(Stream.of(module), counterparts.stream()).toList();
    }

    /** Returns the {@link #bothHalves} of the week that an artifact belongs to; empty if there is none. */
    static List<String> modulesAround(String artifact) {
        return Arrays.stream(values())
                .map(Week::bothHalves)
                .filter(modules -> modules.stream().map(Week::artifactOf).anyMatch(artifact::equals))
                .findFirst()
                .orElse(List.of());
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
        if (engine.isPresent()) {
            return withEngines().subList(0, withEngines().indexOf(this));
        }
        if (track != storeTrack() || !hasProcesses()) {
            return List.of();
        }
        if (this == WEEK9) {
            return List.of(WEEK1, WEEK2, WEEK3, WEEK4, WEEK5, WEEK8);
        }
        if (this == WEEK10) {
            return List.of(WEEK1, WEEK2, WEEK3, WEEK4, WEEK8);
        }
        return this == WEEK4 ? withEngines() : List.of(WEEK1, WEEK2, WEEK3, WEEK4);
    }

    /** The weeks in which the student builds one store. */
    static Set<Week> ofOwnStore() {
        return EnumSet.range(WEEK1, WEEK10);
    }

    /** The track that contributes to the student's store. */
    Track storeTrack() {
        return this == WEEK9 ? Track.PROJECT : Track.MAIN;
    }

    /** The track whose files a copy gets only when a command needs them. It may have no exercises. */
    Track trackOnRequest() {
        return this == WEEK9 ? Track.MAIN : Track.TUNED;
    }

    /** The heading of {@link #trackOnRequest}. */
    String secondTitle() {
        return "Deeper track, " + tunedCode();
    }

    /** Names the code of {@link Track#TUNED} in messages. */
    String tunedCode() {
        return engine.isPresent() ? "the tuned engine" : "the production code";
    }

    /** The class name of the engine built in this week, if any. */
    Optional<String> engine() {
        return engine;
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
