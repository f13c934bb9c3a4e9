package kvstore.admin.cluster;

import kvstore.cli.terminal.TimeSpan;
import kvstore.cluster.contacts.ClusterTiming;

/** The option {@code --election-timeout}. */
public final class ElectionTimeout {
    public static final String OPTION = "--election-timeout";

    public static final String DESCRIPTION =
            "How long a follower waits for its leader before it starts an election: 500ms to 5s."
                    + " Raise it for slow disks or distant zones. Default: the previous setting, or 700ms.";

    private ElectionTimeout() {}

    /**
     * Parses a value of the option, such as {@code 2s}.
     *
     * @throws IllegalArgumentException if it is malformed or out of range
     */
    public static ClusterTiming parse(String text) {
        return ClusterTiming.DEFAULT.withElectionTimeout(TimeSpan.parse(OPTION, text));
    }
}
