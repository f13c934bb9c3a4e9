package kvstore.repeat;

import java.util.Arrays;
import java.util.Optional;

/**
 * The system properties that configure tests. Tests read settings only through this enum and {@link TestCommand} prints
 * them from it, so a printed rerun command always matches what the test reads.
 */
public enum Setting {
    /** The seed of all random choices. */
    SEED("kvstore.seed"),
    /** {@code true} for the large samples; {@code mvn verify -Plaboratory} sets it. */
    LABORATORY("kvstore.laboratory"),
    /** {@code true} to test all cases; {@code mvn verify -Psoak} sets it. */
    SOAK("kvstore.soak"),
    /** The only fault that {@code FaultIT} injects. */
    FAULT("kvstore.lab.fault"),
    /** The only bug that {@code PlantedBugsIT} plants. */
    BUG("kvstore.lab.bug"),
    /** The only system call fault that {@code SystemCallIT} injects. */
    CALL("kvstore.lab.call"),
    /** The number of power failures per file system type. */
    CUTS("kvstore.lab.cuts"),
    /** The size multiplier for the files that {@code DamageIT} corrupts. */
    SCALE("kvstore.lab.scale"),
    /** Restricts {@code DamageIT} and {@code DamagedFilesIT} to the corruptions whose description contains this text. */
    DAMAGE("kvstore.lab.damage"),
    /** How many histories {@code HistoryIT}, {@code SimulatedHistoryTest}, {@code DiskFaultSearchTest} or {@code LessonHistoryTest} checks. */
    HISTORIES("kvstore.histories"),
    /** How many schedules {@code ConsensusSearchIT} runs. */
    SCHEDULES("kvstore.schedules"),
    /** How many random commands {@code SameAsRedisTest} sends to both servers. */
    COMMANDS("kvstore.commands"),
    /** How often {@code CloseIT} closes a store. */
    CLOSINGS("kvstore.closings"),
    /** The number of interrupt storms in {@code InterruptIT}. */
    STORMS("kvstore.storms"),
    /** How often {@code ResourcesIT} opens and closes a store. */
    CYCLES("kvstore.cycles"),
    /** {@code AllocationIT} fails one in this many allocations. */
    ALLOCATIONS("kvstore.allocations"),
    /** The number of scenarios that Lincheck generates. */
    SCENARIOS("kvstore.scenarios"),
    /** Restricts {@code DocumentationIT} to the pages whose path contains this text. */
    PAGE("kvstore.page"),
    /** Fixed steps for {@code RandomOperatorIT} to run instead of random ones. */
    STEPS("kvstore.steps"),
    /** The number of clusters on which {@code RandomOperatorIT} runs random steps. */
    OPERATORS("kvstore.operators"),
    /**
     * For how many minutes {@code RandomOperatorIT} starts further clusters, which overrides {@link #OPERATORS},
     * {@code NetworkFaultsIT} injects random faults into each cluster, or {@code DiskFaultSearchIT} starts trials.
     */
    MINUTES("kvstore.minutes"),
    /** Restricts the random steps of {@code RandomOperatorIT} to those that match this regular expression. */
    ONLY_STEPS("kvstore.steps.only"),
    /** Restricts {@code DiskFaultSearchIT} to the combinations that have these comma-separated values. */
    COMBINATION("kvstore.combination"),
    /** Restricts {@code DoubleFaultSearchIT} to these comma-separated scenarios. */
    SCENARIO("kvstore.scenario"),
    /** Restricts the random faults of {@code NetworkFaultsIT} to those that match this regular expression. */
    NETWORK_FAULTS("kvstore.network.faults"),
    /** The nodes' {@code --election-timeout} in {@code NetworkFaultsIT}. */
    ELECTION_TIMEOUT("kvstore.election.timeout"),
    /** The {@code kv.jar} of another version, for {@code NetworkFaultsIT} and the tests in {@code kvstore.operator}. */
    JAR("kvstore.jar"),
    /** Restricts {@code WrongBodiesTest} to a week or an exercise, such as {@code week7} or {@code week7/vote}. */
    EXERCISES("kvstore.learn.only"),
    /** The week whose exercise test lists are regenerated. */
    LISTS("kvstore.learn.lists");

    private static final long DEFAULT_SEED = 20_240_601L;

    private final String property;

    Setting(String property) {
        this.property = property;
    }

    /** The property name, as given after {@code -D}. */
    public String property() {
        return property;
    }

    /** The property's value, if it is set. */
    public Optional<String> text() {
        return Optional.ofNullable(System.getProperty(property));
    }

    /**
     * Returns the property as a number, or {@code usual} if it is not set.
     *
     * @throws IllegalArgumentException if it is not a positive integer; ignoring it would let a test pass without doing
     *     what was requested
     */
    public int number(int defaultValue) {
        long number = text().map(this::parsed).orElse((long) defaultValue);
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("-D" + property + " is a number from 1 on, not " + number);
        }
        return (int) number;
    }

    /** Returns the property as a number, or the sample size if it is not set; see {@link Sample#of}. */
    public int number(int quick, int large) {
        return number(Sample.of(quick, large));
    }

    /** Returns the seed of this run: the configured one, or a fixed default. */
    public static long seed() {
        return SEED.text().map(SEED::parsed).orElse(DEFAULT_SEED);
    }

    private long parsed(String set) {
        try {
            return Long.parseLong(set);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-D" + property + " is a whole number, not '" + set + "'", e);
        }
    }

    /** Returns the setting for a system property name, if there is one. */
    public static Optional<Setting> of(String property) {
        return Arrays.stream(values())
                .filter(setting -> setting.property.equals(property))
                .findFirst();
    }
}
