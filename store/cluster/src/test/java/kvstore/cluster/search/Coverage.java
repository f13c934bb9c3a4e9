package kvstore.cluster.search;

import java.util.Locale;

/** The states that a search counts. A long search fails if it never reaches one of them. */
enum Coverage {
    ACKNOWLEDGED_WRITE,
    LINEARIZABLE_READ,
    COMPLETED_CHANGE,
    ELECTION,
    ELECTION_DURING_A_CHANGE,
    VOTE_FOR_AN_UNKNOWN_CANDIDATE,
    TRUNCATION_WITH_A_CONFIGURATION_ENTRY,
    CATCH_UP_FROM_THE_LOG,
    CATCH_UP_FROM_A_SNAPSHOT,
    CHANGE_DURING_A_SNAPSHOT_TRANSFER,
    LATE_APPEND,
    LATE_NOTIFICATION,
    HUNG_MEMBER,
    LOSS_OF_UNSYNCED_ENTRIES,
    FAILED_WRITE_OF_A_TERM,
    STOP_AFTER_A_FAILED_WRITE,
    RECREATED_REPLICA,
    REPLICA_ADDED_BACK;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
