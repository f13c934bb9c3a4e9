package kvstore.cluster.state;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.cluster.v1.Client;
import kvstore.cluster.v1.Progress;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * The client session table, which deduplicates retried writes by recording each client's recent outcomes. A session
 * expires after ten idle minutes.
 *
 * <p>The cluster's first group allocates client IDs; a shard learns of a client from its first write. To avoid
 * reapplying a write of an expired session, a shard records the highest expired ID and accepts only higher IDs as new.
 * Any other unknown client receives a session-expired error and continues with a new ID.
 *
 * <p>Each session is a record in the store, updated in the same batch as the client's writes. The table therefore
 * survives a restart and is identical on every replica.
 */
final class ClientSessions {
    /** Second byte of a record's key. The first is 0, as for all metadata. */
    static final byte RECORD = 'c';

    private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(10);
    private static final int KEY_BYTES = 2 + Long.BYTES;

    /** In LRU order: longest idle first. */
    private final Map<Long, ClientHistory> histories = new LinkedHashMap<>(16, 0.75f, true);

    private final List<Long> seenNow = new ArrayList<>();

    private long forgotten;

    private ClientSessions(long forgotten) {
        this.forgotten = forgotten;
    }

    /** Reads the table from a store. The first group allocates all client IDs, so there any unknown ID has expired. */
    static ClientSessions load(KeyValueStore store, SlotOwnership division, Progress progress) throws IOException {
        Map<Long, Client> records = new HashMap<>();
        try (Cursor cursor = store.scan(KeyRange.prefix(new byte[] {0, RECORD}))) {
            while (cursor.next()) {
                records.put(number(cursor.key()), record(cursor.value()));
            }
        }
        boolean first = division.slots().isAll() || division.placement().getVersion() > 0;
        return load(records, first ? Long.MAX_VALUE : progress.getForgottenClients());
    }

    /**
     * Builds the table from stored records, in any order.
     *
     * @param forgotten IDs up to this one that have no record are expired; {@code Long.MAX_VALUE} in the first group
     */
    static ClientSessions load(Map<Long, Client> records, long forgotten) {
        ClientSessions clients = new ClientSessions(forgotten);
        records.entrySet().stream()
                .sorted(Comparator.comparingLong(record -> record.getValue().getLastSeenMillis()))
                .forEach(record -> clients.histories.put(record.getKey(), ClientHistory.of(record.getValue())));
        return clients;
    }

    static long number(byte[] key) {
        long number = 0;
        for (int i = 2; i < KEY_BYTES; i++) {
            number = (number << Byte.SIZE) | (key[i] & 0xFF);
        }
        return number;
    }

    static Client record(byte[] value) throws InvalidProtocolBufferException {
        return Client.parseFrom(value);
    }

    private static byte[] key(long number) {
        byte[] key = new byte[KEY_BYTES];
        key[1] = RECORD;
        for (int i = KEY_BYTES - 1, shift = 0; i >= 2; i--, shift += Byte.SIZE) {
            key[i] = (byte) (number >>> shift);
        }
        return key;
    }

    void add(long number, long clockMillis) {
        ClientHistory history = new ClientHistory();
        histories.put(number, history);
        history.seen(clockMillis, 0);
        seenNow.add(number);
    }

    /** Returns the session of a write's client, or {@code null} if there is none or it belongs to another user. */
    @Nullable
    ClientHistory seen(Write write, long clockMillis) {
        long number = write.getClient();
        if (number > forgotten && !histories.containsKey(number)) {
            add(number, clockMillis);
        }
        ClientHistory history = histories.get(number);
        if (history == null) {
            return null;
        }
        boolean isOwn = history.belongsTo(write.getUser());
        history.seen(clockMillis, isOwn ? write.getWaitingFrom() : 0);
        seenNow.add(number);
        return isOwn ? history : null;
    }

    /** Expires idle sessions and adds all changed records to the batch. */
    void save(long clockMillis, WriteBatch batch) {
        for (long number : seenNow) {
            ClientHistory history = histories.get(number);
            if (history != null && history.takeChanged()) {
                batch.put(key(number), history.toStored().toByteArray());
            }
        }
        seenNow.clear();
        Iterator<Map.Entry<Long, ClientHistory>> eldest = histories.entrySet().iterator();
        boolean more = true;
        while (more && eldest.hasNext()) {
            Map.Entry<Long, ClientHistory> next = eldest.next();
            more = clockMillis - next.getValue().lastSeenMillis() > IDLE_MILLIS;
            if (more) {
                batch.delete(key(next.getKey()));
                forgotten = Math.max(forgotten, next.getKey());
                eldest.remove();
            }
        }
    }

    /** Treats the IDs up to this one as expired, unless they have a session. */
    void forgetUpTo(long number) {
        forgotten = Math.max(forgotten, number);
    }

    /** Returns whether this is the group that allocates client IDs. */
    boolean isFirst() {
        return forgotten == Long.MAX_VALUE;
    }

    /** Returns the highest expired client ID. */
    long forgotten() {
        return forgotten;
    }

    int size() {
        return histories.size();
    }
}
