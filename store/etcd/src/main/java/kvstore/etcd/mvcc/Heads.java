package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import kvstore.etcd.v1.KeyVersion;
import org.jspecify.annotations.Nullable;

/** Scans the heads of a key range as they are stored, whatever their revisions. The range must not be empty. */
final class Heads {
    static final int MAX_STEP_KEYS = 5_000;
    private static final int MAX_STEP_KEY_BYTES = 512 << 10;

    private Heads() {}

    /**
     * As many heads as one log entry may rewrite.
     *
     * @param next the key at which the following step starts; empty if there is none
     */
    record Step(Map<ByteString, KeyVersion> heads, ByteString next) {}

    static boolean exceedsStep(long keys, long keyBytes) {
        return keys > MAX_STEP_KEYS || keyBytes > MAX_STEP_KEY_BYTES;
    }

    /** Returns the first heads that {@link #scan} visits. */
    static Step firstStep(Records records, KeySpan span) throws IOException {
        Map<ByteString, KeyVersion> heads = new LinkedHashMap<>();
        long keyBytes = 0;
        try (Records.Scan scan = open(records, StoredKeys.HEAD, span, records.budget())) {
            for (ByteString key = nextKey(scan); key != null; key = nextKey(scan)) {
                keyBytes += key.size();
                if (exceedsStep(heads.size() + 1L, keyBytes)) {
                    return new Step(heads, key);
                }
                heads.put(key, KeyVersion.parseFrom(scan.value()));
            }
        }
        return new Step(heads, ByteString.EMPTY);
    }

    /** Visits the live heads, and the tombstones that have not been migrated. */
    static void scan(Records records, KeySpan span, Budget budget, MvccKeys.KeyVisitor visitor) throws IOException {
        try (Records.Scan scan = open(records, StoredKeys.HEAD, span, budget)) {
            ByteString key = nextKey(scan);
            while (key != null && visitor.visit(key, KeyVersion.parseFrom(scan.value()))) {
                key = nextKey(scan);
            }
        }
    }

    /** Counts the heads that {@link #scan} visits, without parsing them. */
    static long count(Records records, KeySpan span) throws IOException {
        long count = 0;
        try (Records.Scan scan = open(records, StoredKeys.HEAD, span, records.budget())) {
            while (scan.next()) {
                count++;
            }
        }
        return count;
    }

    /** Merges both kinds of head. No key has both. */
    static void scanWithTombstones(Records records, KeySpan span, MvccKeys.KeyVisitor visitor) throws IOException {
        try (Records.Scan live = open(records, StoredKeys.HEAD, span, records.budget());
                Records.Scan deleted = open(records, StoredKeys.TOMBSTONE, span, records.budget())) {
            ByteString liveKey = nextKey(live);
            ByteString deletedKey = nextKey(deleted);
            while (true) {
                boolean isLive =
                        deletedKey == null || (liveKey != null && KeySpan.KEY_ORDER.compare(liveKey, deletedKey) < 0);
                ByteString key = isLive ? liveKey : deletedKey;
                if (key == null || !visitor.visit(key, KeyVersion.parseFrom((isLive ? live : deleted).value()))) {
                    return;
                }
                if (isLive) {
                    liveKey = nextKey(live);
                } else {
                    deletedKey = nextKey(deleted);
                }
            }
        }
    }

    private static Records.Scan open(Records records, byte kind, KeySpan span, Budget budget) throws IOException {
        return records.open(StoredKeys.head(kind, span.key()), StoredKeys.endOfHeads(kind, span), budget);
    }

    private static @Nullable ByteString nextKey(Records.Scan scan) throws IOException {
        return scan.next() ? StoredKeys.userKey(scan.key(), 0) : null;
    }
}
