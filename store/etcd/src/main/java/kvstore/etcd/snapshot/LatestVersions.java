package kvstore.etcd.snapshot;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import kvstore.etcd.mvcc.BulkReader.VersionConsumer;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.KeyValue;

/**
 * Deduplicates a history in bounded memory. A scan from the newest change to the oldest remembers the keys whose older
 * versions it must skip. If those keys exceed the memory, the scan leaves the upper part of its key range to a later
 * scan. An instance is one such scan.
 */
final class LatestVersions {
    /** The approximate heap size of a remembered key, apart from its bytes. */
    private static final int ENTRY_BYTES = 88;

    private final NavigableSet<ByteString> superseded = new TreeSet<>(KeySpan.KEY_ORDER);

    /** The number of changes from which earlier scans have already selected the versions of this span. */
    private final long done;

    private KeySpan span;
    private long scanned;
    private long bytes;

    /** Puts and tombstones that can be read repeatedly. */
    @FunctionalInterface
    interface Changes {
        void readNewestFirst(VersionConsumer consumer) throws IOException;
    }

    private LatestVersions(KeySpan span, long done) {
        this.span = span;
        this.done = done;
    }

    /** Passes the latest version of each key to a consumer, unless that version is a tombstone. */
    static void select(Changes changes, long maxBytes, VersionConsumer consumer) throws IOException {
        Deque<LatestVersions> scans = new ArrayDeque<>();
        scans.push(new LatestVersions(KeySpan.ALL, 0));
        while (!scans.isEmpty()) {
            LatestVersions scan = scans.pop();
            changes.readNewestFirst(change -> {
                if (scan.selects(change)) {
                    consumer.accept(change);
                }
                if (scan.bytes > maxBytes && scan.superseded.size() > 1) {
                    scans.push(scan.split());
                }
            });
        }
    }

    private boolean selects(KeyValue change) {
        scanned++;
        ByteString key = change.getKey();
        if (!span.contains(key)) {
            return false;
        }
        boolean isLatest;
        if (change.getVersion() == 1) { // the key can be forgotten: any earlier life of it has ended with a tombstone
            isLatest = !superseded.remove(key);
            bytes -= isLatest ? 0 : sizeOf(key);
        } else {
            isLatest = superseded.add(key);
            bytes += isLatest ? sizeOf(key) : 0;
        }
        return isLatest && change.getVersion() > 0 && scanned > done;
    }

    /** Gives up the upper half of the remembered keys, and returns the scan for their range. */
    private LatestVersions split() {
        ByteString end = span.end();
        for (int i = superseded.size() / 2; i > 0; i--) {
            ByteString key = Objects.requireNonNull(superseded.pollLast());
            bytes -= sizeOf(key);
            span = new KeySpan(span.key(), key);
        }
        return new LatestVersions(new KeySpan(span.end(), end), Math.max(done, scanned));
    }

    private static int sizeOf(ByteString key) {
        return ENTRY_BYTES + key.size();
    }
}
