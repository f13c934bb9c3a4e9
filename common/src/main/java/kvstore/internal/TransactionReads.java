package kvstore.internal;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.ReadSet.Read;
import org.jspecify.annotations.Nullable;

/**
 * Collects the reads from one snapshot. Overlapping reads are merged, so an entry counts only once towards {@link
 * Limits#MAX_TRANSACTION_READS}, and is validated only once.
 */
final class TransactionReads {
    /** One read per distinct key, and per scan that found nothing. */
    private final Map<KeyRange, Read> counted = new LinkedHashMap<>();

    /** {@code null} until the first scan, because most transactions only get keys. */
    private @Nullable KeyRangeSet scanned;

    /** For each descending scan, the keys above its range. */
    private final Set<KeyRange> aboveReverseScans = new HashSet<>();

    /** Records a key of a get or scan, unless that would exceed the limit. */
    void addKey(byte[] key, boolean found) {
        count(KeyRange.only(key), found ? 1 : 0);
    }

    /** Returns whether {@link #addKey} has recorded the key. */
    boolean hasKey(byte[] key) {
        return counted.containsKey(KeyRange.only(key));
    }

    /** Records a scan that found nothing, unless that would exceed the limit. */
    void addEmpty(KeyRange range) {
        count(range, 0);
        addRange(range);
    }

    private void count(KeyRange range, int entries) {
        counted.computeIfAbsent(range, same -> {
            Limits.checkTransactionReads(counted.size() + 1L);
            return new Read(range, entries);
        });
    }

    /** Records a scanned range. Each of its entries must be recorded with {@link #addKey} too. */
    void addRange(KeyRange range) {
        if (scanned == null) {
            scanned = new KeyRangeSet();
        }
        scanned.add(range);
    }

    void addReverseScan(KeyRange range) {
        aboveReverseScans.add(KeyRange.of(range.to(), null));
    }

    /** Identifies a merged read by the bound at which its scan started, because the other bound varies with the data. */
    KeyRange originOf(KeyRange read) {
        KeyRange above = KeyRange.of(read.to(), null);
        return aboveReverseScans.contains(above) ? above : KeyRange.only(KeyRanges.start(read));
    }

    /** Returns the reads as disjoint ranges. */
    List<Read> merged() {
        if (scanned == null) {
            return List.copyOf(counted.values());
        }
        Map<KeyRange, Integer> entries = new LinkedHashMap<>();
        for (Read read : counted.values()) {
            KeyRange scan = scanned.rangeOf(KeyRanges.start(read.range()));
            entries.merge(scan == null ? read.range() : scan, read.entries(), Integer::sum);
        }
        scanned.ranges().forEach(range -> entries.putIfAbsent(range, 0));
        return entries.entrySet().stream()
                .map(each -> new Read(each.getKey(), each.getValue()))
                .toList();
    }
}
