package kvstore.sharded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import org.jspecify.annotations.Nullable;

/**
 * Copies keys to their new servers during a rebalance, while the old servers continue to serve them. A bulk copy
 * ({@link #copyNext}) is followed by catch-up rounds that copy the keys changed in the meantime ({@link #copyChanged}).
 *
 * <p>Every step may be repeated after an interruption, and may be run by several clients concurrently.
 */
final class RebalanceCopier {
    private final Shards shards;
    private final ListRecord record;

    RebalanceCopier(Shards shards, ListRecord record) {
        this.shards = shards;
        this.record = record;
    }

    /**
     * Returns a user's batch with a change marker (a note) added for each key that is being moved to another server.
     */
    static WriteBatch noting(WriteBatch batch, ListRecord record) {
        if (record.step() != ListRecord.Step.COPYING) {
            return batch;
        }
        WriteBatch noted = new WriteBatch();
        Batches.forEach(batch, (key, value) -> {
            Batches.set(noted, key, value);
            if (record.moves(ServerList.slotOf(key))) {
                noted.put(ReservedKeys.changed(record.round(), key), note(key, value == null ? 0 : value.length));
            }
        });
        return noted;
    }

    /**
     * Encodes a change marker. It includes the value size, so that the copier can batch reads without running out of
     * memory.
     */
    static byte[] note(byte[] key, int valueBytes) {
        return ByteBuffer.allocate(Integer.BYTES + key.length)
                .putInt(valueBytes)
                .put(key)
                .array();
    }

    /**
     * Copies the next batch of keys and returns their number, or 0 when done. An interrupted copy resumes where it
     * stopped.
     */
    int copyNext() throws IOException {
        Server home = record.home();
        byte[] from = shards.at(home).store().get(ReservedKeys.copied());
        FencedWrites writes = new FencedWrites(shards, record);
        int copied = 0;
        byte @Nullable [] last = null;
        try (Cursor entries = moving(KeyRange.of(from, null))) {
            while (entries.next()) {
                byte[] key = entries.key();
                byte[] value = ExpiringValue.stored(entries.value(), entries.expiry());
                if (!writes.hasRoom((long) key.length + value.length)) {
                    break;
                }
                writes.set(record.other().serverOf(key), key, value);
                last = key;
                copied++;
            }
        }
        if (last != null) {
            writes.send();
            FencedWrites place = new FencedWrites(shards, record);
            place.set(home, ReservedKeys.copied(), Arrays.copyOf(last, last.length + 1)); // the smallest greater key
            place.send();
        }
        return copied;
    }

    /** Returns a cursor, in key order, over the moving keys on all their old servers. */
    private Cursor moving(KeyRange range) throws IOException {
        return ShardedScan.of(shards.openAll(store -> store.scan(range)), false, record::moves);
    }

    /** Copies the keys that were changed in earlier rounds, and returns their number. */
    long copyChanged() throws IOException {
        long copied = 0;
        for (Server server : record.list().servers()) {
            int some = copyChanged(server);
            while (some > 0) {
                copied += some;
                some = copyChanged(server);
            }
        }
        return copied;
    }

    private int copyChanged(Server server) throws IOException {
        List<byte[]> keys = new ArrayList<>();
        FencedWrites done = new FencedWrites(shards, record);
        long bytes = 0;
        try (Cursor notes = shards.at(server).store().scan(ReservedKeys.changedBefore(record.round()))) {
            while (notes.next()) {
                ByteBuffer note = ByteBuffer.wrap(notes.value());
                bytes += note.getInt() + note.remaining();
                if (!FencedWrites.fits(keys.size(), bytes, shards)) {
                    break;
                }
                keys.add(Arrays.copyOfRange(note.array(), note.position(), note.limit()));
                done.delete(server, notes.key());
            }
        }
        copy(keys, shards.at(server).values(keys));
        done.send(); // delete the markers last, so that a crash causes the keys to be copied again
        return keys.size();
    }

    private void copy(List<byte[]> keys, List<byte @Nullable []> values) throws IOException {
        FencedWrites writes = new FencedWrites(shards, record);
        for (int i = 0; i < keys.size(); i++) {
            byte[] key = keys.get(i);
            byte[] value = values.get(i);
            if (!writes.hasRoom((long) key.length + (value == null ? 0 : value.length))) {
                writes.send(); // the values have grown since their markers were written
                writes = new FencedWrites(shards, record);
            }
            writes.set(record.other().serverOf(key), key, value);
        }
        writes.send();
    }
}
