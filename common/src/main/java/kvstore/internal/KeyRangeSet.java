package kvstore.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.KeyRange;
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
            ranges.remove(KeyRanges.start(existing));
            merged = KeyRanges.span(merged, existing);
        }
        ranges.put(KeyRanges.start(merged), merged);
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
        byte[] next = ranges.ceilingKey(KeyRanges.start(range));
        return !range.isEmpty() && (contains(KeyRanges.start(range)) || (next != null && range.contains(next)));
    }

    /** Returns the parts of a range that are not in the set, in ascending order. */
    public List<KeyRange> gapsIn(KeyRange range) {
        List<KeyRange> gaps = new ArrayList<>();
        KeyRange rest = range;
        for (KeyRange covered : overlapping(range)) {
            gaps.add(rest.intersection(KeyRange.of(null, KeyRanges.start(covered))));
            byte[] end = covered.to();
            rest = rest.intersection(end == null ? KeyRanges.NONE : KeyRange.of(end, null));
        }
        gaps.add(rest);
        gaps.removeIf(KeyRange::isEmpty);
        return gaps;
    }

    private List<KeyRange> overlapping(KeyRange range) {
        List<KeyRange> found = new ArrayList<>(0);
        Map.Entry<byte[], KeyRange> lower = ranges.lowerEntry(KeyRanges.start(range));
        if (lower != null && lower.getValue().contains(KeyRanges.start(range))) {
            found.add(lower.getValue());
        }
        for (Map.Entry<byte[], KeyRange> next = ranges.ceilingEntry(KeyRanges.start(range));
                next != null && range.contains(next.getKey());
                next = ranges.higherEntry(next.getKey())) {
            found.add(next.getValue());
        }
        return found;
    }
}
