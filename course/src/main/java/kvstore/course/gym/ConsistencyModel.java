package kvstore.course.gym;

import kvstore.serializable.Anomaly;

/** The isolation levels that transactions can be checked against. Each forbids all that the previous one forbids. */
public enum ConsistencyModel {
    READ_UNCOMMITTED,
    READ_COMMITTED,
    SERIALIZABLE,
    STRICT_SERIALIZABLE;

    /** Returns whether a history with this anomaly violates the model. */
    public boolean forbids(Anomaly anomaly) {
        ConsistencyModel weakest = switch (anomaly.type()) {
            case UNWRITTEN_VALUE, DUPLICATE, G0 -> READ_UNCOMMITTED;
            case INCOMPATIBLE_ORDER, G1A, G1B, G1C -> READ_COMMITTED;
            case INTERNAL, NON_REPEATABLE_READ, LOST_UPDATE, G_SINGLE, G2 -> SERIALIZABLE;
        };
        return compareTo(anomaly.realTime() ? STRICT_SERIALIZABLE : weakest) >= 0;
    }
}
