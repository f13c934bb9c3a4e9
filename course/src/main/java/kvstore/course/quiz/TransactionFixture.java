package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import kvstore.ConflictException;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.optimistic.Isolation;
import kvstore.optimistic.OptimisticStore;

/** Stores and commit outcomes for the questions on transactions. */
final class TransactionFixture {
    static final String COMMITS = "it commits";
    static final String CONFLICTS = "it is aborted by a conflict";

    private TransactionFixture() {}

    /** Opens an empty store whose transactions are serializable. */
    static KeyValueStore open() throws IOException {
        return open(Isolation.SERIALIZABLE);
    }

    static KeyValueStore open(Isolation isolation) throws IOException {
        return new OptimisticStore(EngineFixture.emptyStore(), isolation);
    }

    /** Returns the sentence that names and defines an isolation level. */
    static String describe(Isolation isolation) {
        String rule = switch (isolation) {
            case READ_COMMITTED -> "reads the latest committed data, and validates nothing";
            case SNAPSHOT -> "reads a snapshot, and validates the keys that it wrote";
            case KEY_VALIDATION -> "reads a snapshot, and validates the keys that it read";
            case SERIALIZABLE -> "reads a snapshot, and validates the keys and ranges that it read";
        };
        return "The isolation level is " + isolation.label() + ": a transaction " + rule + ".";
    }

    static Observation commit(StoreTransaction transaction) throws IOException {
        try {
            transaction.commit();
            return new Observation(COMMITS, List.of("committed"));
        } catch (ConflictException e) {
            return new Observation(CONFLICTS, List.of(EngineFixture.said(e)));
        }
    }
}
