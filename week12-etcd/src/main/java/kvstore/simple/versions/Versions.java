package kvstore.simple.versions;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.KeyRange;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * The history in the order of its keys, for reads at a revision. Each version, including a deletion, is one entry under
 * its {@link VersionKey}. No other class depends on the values of these entries.
 */
final class Versions {
    private final Namespace namespace;

    Versions(Namespace namespace) {
        this.namespace = namespace;
    }

    /** Returns the entry that stores a put or a deletion as a new version of its key. Writes nothing. */
    KeyValue add(KeyValue change, long revision) {
        // exercise week12/simple-past-reads
        // A deletion must be a put too: the engine's scan hides its own tombstones.
        byte[] stored = change.value() == null ? Bytes.EMPTY : Concat.of(new byte[] {1}, change.value());
        return namespace.put(VersionKey.encode(change.key(), revision), stored);
        // exercise ends
    }

    /** Returns the value that a key had at a revision, or {@code null} if it was absent or deleted. */
    byte @Nullable [] get(byte[] key, long revision) throws IOException {
        // exercise week12/simple-past-reads
        KeyValue entry = namespace.scan(VersionKey.encode(key, revision)).next();
        if (entry == null || !Arrays.equals(VersionKey.keyOf(entry.key()), key)) {
            return null;
        }
        return valueOf(requireNonNull(entry.value()));
        // exercise ends
    }

    /** Returns the first {@code limit} pairs that a range had at a revision, in key order and without tombstones. */
    List<KeyValue> range(KeyRange range, long revision, int limit) throws IOException {
        // exercise week12/simple-past-reads
        List<KeyValue> pairs = new ArrayList<>();
        byte[] from = requireNonNullElse(range.from(), Bytes.EMPTY);
        EntryIterator entries = namespace.scan(VersionKey.encode(from, revision));
        byte[] decided = null; // the last key whose visible version has been found
        for (KeyValue entry = entries.next(); entry != null && pairs.size() < limit; entry = entries.next()) {
            byte[] key = VersionKey.keyOf(entry.key());
            if (!range.contains(key)) {
                break;
            }
            if (VersionKey.revisionOf(entry.key()) <= revision && !Arrays.equals(key, decided)) {
                decided = key;
                byte[] value = valueOf(requireNonNull(entry.value()));
                if (value != null) {
                    pairs.add(new KeyValue(key, value));
                }
            }
        }
        return pairs;
        // exercise ends
    }

    /** Decodes the value of an entry from {@link #add}. Returns {@code null} for a deletion. */
    private static byte @Nullable [] valueOf(byte[] stored) {
        // exercise week12/simple-past-reads
        return stored.length == 0 ? null : Arrays.copyOfRange(stored, 1, stored.length);
        // exercise ends
    }
}
