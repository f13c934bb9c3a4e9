package kvstore.simple.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of a replica: its numbered changes, role and epoch. They share a store with the data, under
 * reserved keys, so that one batch updates the data and the log atomically.
 *
 * <pre>
 * position   the number of the last change, in decimal
 * key/N      the key of change N; the first change is number 1
 * value/N    its value; absent for a delete
 * state      the role, the epoch and the standby's port
 * </pre>
 */
final class ReplicaLog {
    static final int NO_STANDBY = 0;

    enum Role {
        PRIMARY,
        STANDBY,
        /** A former primary. It never serves again, because its log may have diverged. */
        FENCED
    }

    /** @param epoch starts at 1, and increases with each promotion */
    record State(Role role, long epoch, int standbyPort) {}

    private final KeyValueStore store;

    /** Opens the log. A new store becomes a primary if it is given a standby, and otherwise a standby. */
    ReplicaLog(KeyValueStore store, int standbyPort) throws IOException {
        this.store = store;
        if (store.get(reserved("state")) == null) {
            save(new State(standbyPort == NO_STANDBY ? Role.STANDBY : Role.PRIMARY, 1, standbyPort));
        }
    }

    /** Returns the number of the last change, or 0 if there is none. */
    long position() throws IOException {
        // exercise week6/simple-log
        byte[] digits = store.get(reserved("position"));
        return digits == null ? 0 : Command.parseNumber(digits);
        // exercise ends
    }

    /** Applies a change to the data and appends it to the log, atomically. A {@code null} value deletes the key. */
    synchronized void append(byte[] key, byte @Nullable [] value) throws IOException {
        // exercise week6/simple-log
        long position = position() + 1;
        WriteBatch batch = Commands.batchOf(key, value);
        batch.put(reserved("position"), Long.toString(position).getBytes(UTF_8));
        batch.put(reserved("key/" + position), key);
        if (value != null) {
            batch.put(reserved("value/" + position), value);
        }
        store.write(batch);
        // exercise ends
    }

    /** Returns the change with a number from 1 to {@link #position}. */
    KeyValue read(long position) throws IOException {
        // exercise week6/simple-log
        byte[] key = requireNonNull(store.get(reserved("key/" + position)));
        return new KeyValue(key, store.get(reserved("value/" + position)));
        // exercise ends
    }

    State state() throws IOException {
        String[] fields = new String(requireNonNull(store.get(reserved("state"))), UTF_8).split(" ", -1);
        return new State(Role.valueOf(fields[0]), Long.parseLong(fields[1]), Integer.parseInt(fields[2]));
    }

    void save(State state) throws IOException {
        String fields = state.role() + " " + state.epoch() + " " + state.standbyPort();
        store.put(reserved("state"), fields.getBytes(UTF_8));
    }

    /** Returns a key that {@link Commands} hides from clients. */
    private static byte[] reserved(String name) {
        return ("\0" + name).getBytes(UTF_8);
    }
}
