package kvstore.leveled;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations.Kind;
import kvstore.internal.WriteBatchInternal;
import kvstore.sorted.RangeTombstones;
import kvstore.sorted.RangeTombstones.Fragment;

/**
 * The manifest records that list range tombstones. Each record puts the key {@code range-age}, and continues with range
 * deletions of that age. The records appear only at the start of a newly written manifest, which is published
 * atomically, so their total size is not limited to that of a batch.
 */
final class ManifestRanges {
    private static final byte[] AGE_KEY = "range-age".getBytes(ISO_8859_1);
    private static final int MAX_RECORD_BYTES = 1 << 20;

    private ManifestRanges() {}

    static List<WriteBatch> encode(RangeTombstones ranges) {
        List<Fragment> byAge = ranges.fragments();
        byAge.sort(Comparator.comparingLong(Fragment::stamp));
        List<WriteBatch> records = new ArrayList<>();
        for (int next = 0; next < byAge.size(); ) {
            long age = byAge.get(next).stamp();
            WriteBatch record = new WriteBatch().put(AGE_KEY, Long.toString(age).getBytes(ISO_8859_1));
            while (next < byAge.size()
                    && byAge.get(next).stamp() == age
                    && WriteBatchInternal.operations(record).byteSize() < MAX_RECORD_BYTES) {
                record.deleteRange(byAge.get(next++).range());
            }
            records.add(record);
        }
        return records;
    }

    /** Returns the set with the tombstones of a record added, or empty if the record is not of this kind. */
    static Optional<RangeTombstones> decode(OperationCursor record, RangeTombstones before) {
        if (!record.next() || record.kind() != Kind.PUT || !Arrays.equals(record.key(), AGE_KEY)) {
            return Optional.empty();
        }
        String age = new String(record.value(), ISO_8859_1);
        if (!ManifestState.isNumber(age)) {
            return Optional.empty();
        }
        RangeTombstones ranges = before;
        while (record.next()) {
            if (record.kind() != Kind.DELETE_RANGE) {
                return Optional.empty();
            }
            ranges = ranges.with(WriteBatchInternal.range(record), Long.parseLong(age));
        }
        return Optional.of(ranges);
    }
}
