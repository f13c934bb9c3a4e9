package kvstore.etcd.mvcc;

import java.util.List;
import kvstore.etcd.v1.KeyVersion;

/**
 * The parts of the history that contain all changes of a span, up to a revision. They may contain other changes too.
 *
 * @param runs ascending and disjoint
 * @param through the last revision that was examined
 */
public record Locations(List<Run> runs, long through) {
    /** The place of a change in the history: its revision, and its index within that revision. */
    public record Position(long revision, int index) {
        static Position of(KeyVersion version) {
            return new Position(version.getModRevision(), version.getPosition());
        }

        boolean isBefore(Position other) {
            return revision < other.revision || (revision == other.revision && index < other.index);
        }
    }

    /** Consecutive changes from {@code start}, inclusive, to {@code end}, exclusive. */
    public record Run(Position start, Position end) {
        public static Run inclusive(Position first, Position last) {
            return new Run(first, new Position(last.revision, last.index + 1));
        }
    }

    /** Returns the locations of all changes between two revisions, both inclusive. */
    public static Locations all(long from, long through) {
        return new Locations(List.of(new Run(new Position(from, 0), new Position(through + 1, 0))), through);
    }

    /** Merges the runs, of which there must be some, into one. That saves memory and costs reads. */
    public Locations merged() {
        return new Locations(List.of(new Run(runs.get(0).start, runs.getLast().end)), through);
    }
}
