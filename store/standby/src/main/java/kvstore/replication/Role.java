package kvstore.replication;

import java.util.Locale;

/** The replication role of a store. */
public enum Role {
    /** Accepts writes, and has or had standbys. */
    LEADER,
    /** The initial copy is in progress, so the data is not yet a consistent state of the leader. */
    COPYING,
    /** Replicates from a leader. */
    STANDBY,
    /** A former leader that was replaced by a promoted standby. */
    REPLACED;

    /** Returns the name used in the state file. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
