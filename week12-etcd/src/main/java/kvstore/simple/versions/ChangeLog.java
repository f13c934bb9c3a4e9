package kvstore.simple.versions;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;

/**
 * The history in the order of its revisions, for watches and compaction. No other class depends on its layout. It only
 * prepares entries; the caller writes them to the engine.
 */
final class ChangeLog {
    private final Namespace namespace;

    ChangeLog(Namespace namespace) {
        this.namespace = namespace;
    }

    /** Returns the entries that add a revision to the log. */
    List<KeyValue> add(Revision revision) {
        // exercise week12/simple-change-log
        List<KeyValue> entries = new ArrayList<>();
        for (KeyValue change : revision.changes()) {
            // The first byte distinguishes an empty value from a deletion, which has no bytes at all.
            byte[] value = change.value() == null ? Bytes.EMPTY : Concat.of(new byte[] {1}, change.value());
            entries.add(namespace.put(Concat.of(sortable(revision.number()), change.key()), value));
        }
        return entries;
        // exercise ends
    }

    /** Returns the entries that remove a revision from the log, without a trace. */
    List<KeyValue> remove(Revision revision) {
        // exercise week12/simple-change-log
        return revision.changes().stream()
                .map(change -> namespace.delete(Concat.of(sortable(revision.number()), change.key())))
                .toList();
        // exercise ends
    }

    /** Returns the first {@code limit} revisions whose number is greater than {@code after}, each of them complete. */
    List<Revision> read(long after, int limit) throws IOException {
        // exercise week12/simple-change-log
        List<Revision> revisions = new ArrayList<>();
        EntryIterator entries = namespace.scan(sortable(after + 1));
        KeyValue entry = entries.next();
        while (entry != null && revisions.size() < limit) {
            long number = ByteBuffer.wrap(entry.key()).getLong();
            List<KeyValue> changes = new ArrayList<>();
            while (entry != null && ByteBuffer.wrap(entry.key()).getLong() == number) {
                byte[] key = Arrays.copyOfRange(entry.key(), Long.BYTES, entry.key().length);
                byte[] value = requireNonNull(entry.value());
                changes.add(new KeyValue(key, value.length == 0 ? null : Arrays.copyOfRange(value, 1, value.length)));
                entry = entries.next();
            }
            revisions.add(new Revision(number, changes));
        }
        return revisions;
        // exercise ends
    }

    /** Encodes a number that is not negative, so that the engine sorts the results in numerical order. */
    private static byte[] sortable(long number) {
        // exercise week12/simple-change-log
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array(); // big-endian, unlike the buffers of Bytes
        // exercise ends
    }
}
