package kvstore.schedules;

import static kvstore.schedules.Operation.BATCH;
import static kvstore.schedules.Operation.CHECKPOINT;
import static kvstore.schedules.Operation.CLOSE;
import static kvstore.schedules.Operation.COMPACT;
import static kvstore.schedules.Operation.DELETE;
import static kvstore.schedules.Operation.DELETE_RANGE;
import static kvstore.schedules.Operation.FLUSH;
import static kvstore.schedules.Operation.GET;
import static kvstore.schedules.Operation.PUT;
import static kvstore.schedules.Operation.PUT_WITH_TTL;
import static kvstore.schedules.Operation.SCAN;
import static kvstore.schedules.Operation.SCAN_REVERSE;
import static kvstore.schedules.Operation.SNAPSHOT;
import static kvstore.schedules.Operation.SYNC;
import static kvstore.schedules.Operation.TICK;
import static kvstore.schedules.Operation.TRANSACT;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A family of small concurrent programs. Each thread makes a few calls, drawn at random from its own list of operations.
 * A scenario concentrates on features that interact, because a race is rare among all possible programs.
 */
enum Scenario {
    READS(
            2,
            List.of(GET, GET, SCAN, SCAN_REVERSE, SNAPSHOT),
            List.of(GET, PUT, DELETE, BATCH),
            List.of(PUT, BATCH, FLUSH, SCAN)),
    TRANSACTIONS(2, List.of(TRANSACT), List.of(TRANSACT, TRANSACT, PUT, DELETE), List.of(FLUSH, PUT, TRANSACT)),
    /** The keys lie in a run of tombstones that is long enough for scans to cache it. */
    QUEUE(2, List.of(SCAN, SCAN_REVERSE), List.of(SCAN, SCAN, SCAN_REVERSE, SCAN_REVERSE, DELETE), List.of(PUT, FLUSH)),
    RANGES(
            4,
            List.of(SNAPSHOT, SCAN, SCAN_REVERSE, GET),
            List.of(DELETE_RANGE, BATCH, TRANSACT),
            List.of(DELETE_RANGE, PUT, FLUSH, COMPACT)),
    TTL(
            1,
            List.of(GET, SCAN, SCAN_REVERSE, SNAPSHOT),
            List.of(PUT_WITH_TTL, TICK),
            List.of(PUT_WITH_TTL, TICK, TRANSACT, COMPACT)),
    CHECKPOINTS(4, List.of(CHECKPOINT, GET), List.of(BATCH, DELETE_RANGE), List.of(PUT, FLUSH, COMPACT, SYNC)),
    CLOSING(4, List.of(CLOSE, PUT), List.of(Operation.values()), List.of(Operation.values())),
    /** The tables are large enough for two threads to merge their key ranges. */
    SUBCOMPACTIONS(
            4,
            List.of(COMPACT),
            List.of(BATCH, DELETE, DELETE_RANGE, FLUSH),
            List.of(SNAPSHOT, SCAN, GET, CHECKPOINT, CLOSE)),
    /** A second store competes for the memtable budget, the block cache and the background threads. */
    SHARED(4, List.of(SNAPSHOT, GET, TRANSACT), List.of(BATCH, PUT, FLUSH, COMPACT)),
    /** The calls go through the server's request handling. */
    SERVER(
            2,
            List.of(TRANSACT),
            List.of(TRANSACT, GET, SNAPSHOT, TICK),
            List.of(PUT, PUT_WITH_TTL, DELETE, BATCH, FLUSH)),
    /** Like {@link #SERVER}, with a {@link WatchClient}. */
    WATCH(2, List.of(PUT, PUT_WITH_TTL, DELETE, TICK), List.of(BATCH, TRANSACT, PUT_WITH_TTL));

    private final int keys;

    @SuppressWarnings("ImmutableEnumChecker") // never modified after construction
    private final List<List<Operation>> threads = new ArrayList<>();

    @SafeVarargs
    Scenario(int keys, List<Operation>... threads) {
        this.keys = keys;
        for (List<Operation> operations : threads) {
            this.threads.add(operations);
        }
    }

    List<String> keys() {
        return List.of("k3", "k4", "k5", "k6").subList(0, keys);
    }

    List<List<Operation>> threads() {
        return List.copyOf(threads);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
