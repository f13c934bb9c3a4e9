package kvstore.cluster.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.ReadSet.Read;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.TtlChecksum;
import kvstore.net.v1.Write;

/** Builds the commits of transactions as a client does: reads a snapshot now, and returns the write to apply later. */
final class TestTransaction {
    private TestTransaction() {}

    static KeyRange key(String key) {
        return KeyRange.only(key.getBytes(UTF_8));
    }

    static KeyRange prefix(String prefix) {
        return KeyRange.prefix(prefix.getBytes(UTF_8));
    }

    /** Returns the commit of a transaction that reads the keys and values of the ranges. */
    static Write afterReading(TestStore store, Write changes, KeyRange... ranges) throws IOException {
        return commit(store, changes, List.of(ranges), false);
    }

    /** Returns the commit of a transaction that also reads the TTLs. */
    static Write afterReadingTtls(TestStore store, Write changes, KeyRange... ranges) throws IOException {
        return commit(store, changes, List.of(ranges), true);
    }

    private static Write commit(TestStore store, Write changes, List<KeyRange> ranges, boolean withTtls)
            throws IOException {
        try (GroupSnapshot snapshot = store.store().snapshot()) {
            Write.Builder commit =
                    changes.toBuilder().setReadPoint(snapshot.readPoints().get(0));
            for (KeyRange range : ranges) {
                commit.addConditions(ReadConditions.of(new Read(range, count(snapshot, range))));
            }
            if (withTtls) {
                TtlChecksum.addTo(commit, snapshot);
            }
            return commit.build();
        }
    }

    private static int count(GroupSnapshot snapshot, KeyRange range) throws IOException {
        int entries = 0;
        try (Cursor cursor = snapshot.scan(range)) {
            while (cursor.next()) {
                entries++;
            }
        }
        return entries;
    }
}
