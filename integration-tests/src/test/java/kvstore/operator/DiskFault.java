package kvstore.operator;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import kvstore.operator.Combination.Fault;
import kvstore.operator.Combination.Place;
import kvstore.operator.DiskRule.Call;
import kvstore.operator.DiskRule.Effect;

/** The fault of a {@link Combination}, injected into one node. */
final class DiskFault implements Closeable {
    private final Combination combination;
    private final DiskRule rule;

    /** Empty if the fault affects writes. */
    private final Optional<FileByte> place;

    private DiskFault(Combination combination, DiskRule rule, Optional<FileByte> place) {
        this.combination = combination;
        this.rule = rule;
        this.place = place;
    }

    /** Affects all tables or all logs of a node. */
    static DiskFault ofWrites(Combination combination, Machines machines, int node) throws IOException {
        String files = combination.place() == Place.LOG ? "*/current/log_*" : "*/sstable_*";
        DiskRule rule = combination.fault() == Fault.HUNG_FSYNC
                ? machines.onCalls(node, Call.FSYNC, files, Effect.HANG)
                : machines.onCalls(node, Call.WRITE, files, Effect.FAIL);
        return new DiskFault(combination, rule, Optional.empty());
    }

    /** Affects one byte. Closing the fault closes {@code place}. */
    static DiskFault ofReads(Combination combination, Machines machines, int node, FileByte place, Random random)
            throws IOException {
        Effect effect = switch (combination.fault()) {
            case FLIPPED_BIT -> {
                place.flip(random);
                yield Effect.COUNT;
            }
            case READ_ERROR_ONCE -> Effect.FAIL_ONCE;
            case BAD_SECTOR -> Effect.FAIL;
            case HUNG_READ -> Effect.HANG;
            case HUNG_FSYNC, FULL_DISK ->
                throw new IllegalArgumentException("the fault affects no read: combination=" + combination);
        };
        return new DiskFault(combination, machines.onReads(node, place, effect), Optional.of(place));
    }

    /** Returns whether a system call of the node has met the fault. */
    boolean isMet() {
        return rule.wasHit();
    }

    /** Returns whether the node in a directory is still faulty. Call before {@link #end}. */
    boolean lastsIn(Path node) throws IOException {
        return switch (combination.fault()) {
            case FLIPPED_BIT, BAD_SECTOR -> place.orElseThrow().isUsedIn(node);
            case READ_ERROR_ONCE -> !isMet();
            case HUNG_READ -> isMet() || place.orElseThrow().isUsedIn(node);
            case HUNG_FSYNC, FULL_DISK -> true;
        };
    }

    /** Ends the fault, except for a flipped bit and a bad sector in a table, which the cluster promises to repair. */
    void end() {
        if (combination.fault() != Fault.BAD_SECTOR || combination.place() == Place.LOG) {
            rule.close();
        }
    }

    @Override
    public void close() throws IOException {
        rule.close();
        if (place.isPresent()) {
            place.get().close();
        }
    }

    @Override
    public String toString() {
        return Damage.word(combination.fault()) + " at "
                + place.map(FileByte::toString).orElse(combination.place() == Place.LOG ? "all logs" : "all tables");
    }
}
