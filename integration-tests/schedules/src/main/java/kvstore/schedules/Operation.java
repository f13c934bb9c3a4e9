package kvstore.schedules;

/** The kinds of calls that a {@link Client} makes. */
enum Operation {
    GET,
    SCAN,
    SCAN_REVERSE,
    /** Reads one snapshot with gets and with scans in both directions. */
    SNAPSHOT,
    PUT,
    /** A put that expires with the next tick or the one after it. */
    PUT_WITH_TTL,
    DELETE,
    BATCH,
    DELETE_RANGE,
    /** A get or scan, and a put or delete of any key, in one transaction without retries. */
    TRANSACT,
    /** Advances the clock. */
    TICK,
    FLUSH,
    COMPACT,
    SYNC,
    CHECKPOINT,
    CLOSE
}
