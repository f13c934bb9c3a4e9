package kvstore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A union of key ranges. Lookups take logarithmic time.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class KeyRangeSet {
    /** Disjoint, non-empty ranges by their start. */
    private final NavigableMap<byte[], KeyRange> ranges = new TreeMap<>(Arrays::compareUnsigned);

    /** Adds the keys of a range. */
    public void add(KeyRange range) {
        if (range.isEmpty()) {
            return;
        }
        KeyRange merged = range;
        for (KeyRange existing : overlapping(range)) {
            ranges.remove(existing.start());
            merged = merged.span(existing);
        }
        ranges.put(merged.start(), merged);
    }

    /** Returns whether a range of the set contains the key. */
    public boolean contains(byte[] key) {
        return rangeOf(key) != null;
    }

    /** Returns the range of the set that contains the key, if any. */
    @Nullable
    KeyRange rangeOf(byte[] key) {
        Map.Entry<byte[], KeyRange> floor = ranges.floorEntry(key);
        return floor != null && floor.getValue().contains(key) ? floor.getValue() : null;
    }

    /** Returns the disjoint ranges in ascending order. */
    Iterable<KeyRange> ranges() {
        return ranges.values();
    }

    /** Returns whether the set and the range have a key in common. */
    public boolean overlaps(KeyRange range) {
        byte[] next = ranges.ceilingKey(range.start());
        return !range.isEmpty() && (contains(range.start()) || (next != null && range.contains(next)));
    }

    /** Returns the smallest range that contains the whole set. */
    public KeyRange span() {
        return ranges.isEmpty()
                ? KeyRange.NONE
                : ranges.firstEntry().getValue().span(ranges.lastEntry().getValue());
    }

    /** Returns the parts of a range that are not in the set, in ascending order. */
    public List<KeyRange> gapsIn(KeyRange range) {
        List<KeyRange> gaps = new ArrayList<>();
        KeyRange rest = range;
        for (KeyRange covered : overlapping(range)) {
            gaps.add(rest.intersection(KeyRange.of(null, covered.start())));
            byte[] end = covered.to();
            rest = rest.intersection(end == null ? KeyRange.NONE : KeyRange.of(end, null));
        }
        gaps.add(rest);
        gaps.removeIf(KeyRange::isEmpty);
        return gaps;
    }

    private List<KeyRange> overlapping(KeyRange range) {
        List<KeyRange> found = new ArrayList<>(0);
        Map.Entry<byte[], KeyRange> lower = ranges.lowerEntry(range.start());
        if (lower != null && lower.getValue().contains(range.start())) {
            found.add(lower.getValue());
        }
        for (Map.Entry<byte[], KeyRange> next = ranges.ceilingEntry(range.start());
                next != null && range.contains(next.getKey());
                next = ranges.higherEntry(next.getKey())) {
            found.add(next.getValue());
        }
        return found;
    }
}
