package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.state.SmallFile;
import kvstore.io.Disk;

/**
 * A closed segment that a running member cannot read back. Once the store has flushed its entries, purging the segment
 * repairs the log, and a follower that needed it receives a snapshot instead.
 *
 * @param last the index of its last entry
 */
record CorruptSegment(long last, CorruptionException corruption) {
    /** Returns the first corrupt or missing segment from an entry on. */
    static Optional<CorruptSegment> from(long index, List<LogSegment> segments, Disk disk) throws IOException {
        List<LogSegment> needed =
                segments.stream().filter(segment -> segment.last() >= index).toList();
        long expected = index;
        for (LogSegment segment : needed) {
            if (segment.first() > expected) {
                return Optional.of(new CorruptSegment(
                        segment.first() - 1,
                        new CorruptionException(
                                segment.path(), 0, "an earlier segment with entry " + expected, "none")));
            }
            if (!segment.isOpen()) {
                SegmentContent content = SegmentContent.of(new SmallFile(segment.path(), disk).read());
                expected = segment.first() + content.entries();
                if (expected <= segment.last()) {
                    return Optional.of(new CorruptSegment(
                            segment.last(),
                            new CorruptionException(
                                    segment.path(),
                                    content.end(),
                                    "entry " + expected + " of the log",
                                    "something else")));
                }
            }
        }
        return Optional.empty();
    }
}
