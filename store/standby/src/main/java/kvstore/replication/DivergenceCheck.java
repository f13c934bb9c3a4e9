package kvstore.replication;

import java.util.Optional;
import java.util.OptionalLong;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.Refusal;
import kvstore.replication.v1.Refusal.Reason;

/**
 * Divergence check: decides whether a standby's history is a prefix of the leader's, so that it can catch up from the
 * log.
 */
final class DivergenceCheck {
    /** The batch format of stores without expiring entries. */
    static final int FIRST_FORMAT = 1;

    static final int FORMAT_WITH_EXPIRING_ENTRIES = 2;

    /** The newest batch format that this version supports. */
    static final int FORMAT = FORMAT_WITH_EXPIRING_ENTRIES;

    private static final String ANEW = "; start a new standby: kv follow ADDRESS --data NEW-DIRECTORY";

    private DivergenceCheck() {}

    /**
     * Returns the reason to reject a standby, or empty if the leader can serve it.
     *
     * @param format the format of the leader's batches
     */
    static Optional<Refusal> refusal(FetchRequest request, int format, Lineage lineage, long lastOperation) {
        if (request.getFormat() < format) {
            return refuse(
                    Reason.OLD_FORMAT,
                    "this standby is of an older version, and would not understand the changes; upgrade it, and it resumes from its current position");
        }
        if (request.getStore() == 0) {
            return Optional.empty();
        }
        if (request.getStore() != lineage.store()) {
            return refuse(
                    Reason.OTHER_STORE,
                    "this is a copy of another store; check the address, or copy this store to a new directory");
        }
        if (request.getEpoch() > lineage.newest().epoch()) {
            return refuse(
                    Reason.REPLACED,
                    "this server was replaced: a standby was promoted, and leads since (epoch " + request.getEpoch()
                            + "); follow that one");
        }
        OptionalLong end = lineage.endOf(request.getReign(), lastOperation);
        if (end.isEmpty()) {
            return refuse(
                    Reason.DIVERGED, "this copy has changes of another leader, which this store never had" + ANEW);
        }
        if (request.getAfter() > end.getAsLong()) {
            return refuse(
                    Reason.DIVERGED,
                    "this copy has " + (request.getAfter() - end.getAsLong()) + " changes that this store does not have"
                            + ANEW);
        }
        return Optional.empty();
    }

    /** Returns the refusal sent by a server that is no longer the leader. */
    static Refusal replaced(ReplicationState state) {
        return refuse(Reason.REPLACED, String.valueOf(Standbys.notLeader(state).getMessage()))
                .orElseThrow();
    }

    static Refusal tooFarBehind() {
        return refuse(
                        Reason.TOO_FAR_BEHIND,
                        "the changes that this copy needs are not kept any more" + ANEW
                                + "; kv serve --keep-changes keeps more")
                .orElseThrow();
    }

    private static Optional<Refusal> refuse(Reason reason, String message) {
        return Optional.of(
                Refusal.newBuilder().setReason(reason).setMessage(message).build());
    }

    /** Returns the request that tells an old leader of its successor, which has this lineage and address. */
    static FetchRequest announcement(Lineage lineage, String address) {
        return FetchRequest.newBuilder()
                .setFormat(FORMAT)
                .setStore(lineage.store())
                .setReign(lineage.newest().id())
                .setNewestReign(lineage.newest().id())
                .setEpoch(lineage.newest().epoch())
                .setSuccessor(address)
                .build();
    }
}
