package kvstore.cluster.contacts;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The timeouts and delays of a cluster node. Timeouts for responses and failovers are derived from the election
 * timeout: they grow with it, but never fall below their defaults. The others are {@linkplain TimingOption options}.
 *
 * <p>Short polling and batching delays are constants of the classes that use them, as are the times on which all
 * replicas must agree, such as the expiry of client sessions.
 *
 * <p>Timing affects availability only, never safety, and the nodes of a cluster may use different values.
 *
 * @param electionTimeout the minimum time without a heartbeat after which a follower starts an election; from
 *     {@link #MIN_ELECTION_TIMEOUT} to {@link #MAX_ELECTION_TIMEOUT}
 * @param overrides the options that differ from their defaults; each is between a millisecond and a day
 */
public record ClusterTiming(Duration electionTimeout, Map<TimingOption, Duration> overrides) {
    /**
     * The longest interval between a leader's heartbeats, whatever its election timeout, so that no follower times out
     * between two.
     */
    public static final Duration MAX_HEARTBEAT_INTERVAL = Duration.ofMillis(350);

    /** Leaves a margin above {@link #MAX_HEARTBEAT_INTERVAL}. */
    public static final Duration MIN_ELECTION_TIMEOUT = Duration.ofMillis(500);

    /** Lets a failover finish within the clients' default timeout of 30 seconds. */
    public static final Duration MAX_ELECTION_TIMEOUT = Duration.ofSeconds(5);

    /** A shorter time would be rounded to zero, which disables a socket's timeout. */
    private static final Duration MIN_OPTION_VALUE = Duration.ofMillis(1);

    private static final Duration MAX_OPTION_VALUE = Duration.ofDays(1);
    private static final Duration MIN_RESPONSE_TIMEOUT = Duration.ofSeconds(1);

    public static final ClusterTiming DEFAULT = new ClusterTiming(Duration.ofMillis(700), Map.of());

    /**
     * @throws IllegalArgumentException if the election timeout or an option is out of range
     */
    public ClusterTiming {
        if (electionTimeout.compareTo(MIN_ELECTION_TIMEOUT) < 0
                || electionTimeout.compareTo(MAX_ELECTION_TIMEOUT) > 0) {
            throw new IllegalArgumentException("the election timeout must be between " + MIN_ELECTION_TIMEOUT.toMillis()
                    + "ms and " + MAX_ELECTION_TIMEOUT.toSeconds() + "s, not " + electionTimeout.toMillis() + "ms");
        }
        overrides = Map.copyOf(overrides);
        overrides.forEach(ClusterTiming::checkRange);
    }

    private static void checkRange(TimingOption option, Duration value) {
        if (value.compareTo(MIN_OPTION_VALUE) < 0 || value.compareTo(MAX_OPTION_VALUE) > 0) {
            throw new IllegalArgumentException(option + " must be between 1ms and 24h, not " + value);
        }
    }

    public ClusterTiming withElectionTimeout(Duration timeout) {
        return new ClusterTiming(timeout, overrides);
    }

    /** Returns a copy in which an option has the given value. */
    public ClusterTiming with(TimingOption option, Duration value) {
        Map<TimingOption, Duration> changed = new HashMap<>(overrides);
        changed.put(option, value);
        return new ClusterTiming(electionTimeout, changed);
    }

    /** Returns the value of an option, or its default. */
    public Duration get(TimingOption option) {
        return overrides.getOrDefault(option, option.defaultValue());
    }

    /** Returns whether more than an option's time has passed since the given {@link System#nanoTime}. */
    public boolean hasElapsed(TimingOption option, long sinceNanos) {
        return System.nanoTime() - sinceNanos > get(option).toNanos();
    }

    /**
     * Returns the upper end of the range from which a follower draws its randomized election timeout: 1 second by
     * default.
     */
    public Duration maxElectionTimeout() {
        return electionTimeout.multipliedBy(10).dividedBy(7);
    }

    /** Returns the timeout for a vote, a probe, a ReadIndex round or one leadership transfer: 1 second by default. */
    public Duration responseTimeout() {
        Duration election = maxElectionTimeout();
        return election.compareTo(MIN_RESPONSE_TIMEOUT) > 0 ? election : MIN_RESPONSE_TIMEOUT;
    }

    /** Returns the connect timeout of the Raft transport, which must fit within an election: 500 ms by default. */
    public Duration connectTimeout() {
        return responseTimeout().dividedBy(2);
    }

    /** Returns how recently a peer must have responded to be chosen as the next leader: 2 seconds by default. */
    public Duration recentContact() {
        return responseTimeout().plusSeconds(1);
    }

    /**
     * Returns the time without a response after which a peer or a quorum counts as unreachable: 3 seconds by default.
     */
    public Duration unreachableTimeout() {
        return responseTimeout().plusSeconds(2);
    }

    /** Returns the time allowed for a failover, including two failed elections: 3 seconds by default. */
    public Duration failoverTimeout() {
        return responseTimeout().multipliedBy(3);
    }

    /** Returns how long a node retries a Redis command, because Redis clients do not retry: 10 seconds by default. */
    public Duration redisTimeout() {
        return failoverTimeout().plusSeconds(7);
    }
}
