package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Slots;
import kvstore.net.client.TransactionSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a transaction on a sharded store. Takes a server's snapshot at the first read from that server, so a
 * transaction neither waits for nor depends on the other servers.
 *
 * <p>All parts are taken under the same {@link ListRecord}. If a further part is needed after the record has changed,
 * the read throws {@link ConflictException}.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class OnDemandSnapshot implements Snapshot {
    private final Shards shards;
    private final Map<Server, Snapshot> parts = new LinkedHashMap<>();

    /** Fixed once there is a part. */
    private ListRecord record;

    private boolean closed;

    OnDemandSnapshot(Shards shards) {
        this.shards = shards;
        this.record = shards.record();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return covering(key).get(key);
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        ShardedSnapshot view = null;
        for (byte[] key : keys) {
            view = covering(key); // each view includes the parts of the earlier ones
        }
        return view == null ? new ArrayList<>() : view.getAll(keys);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return covering(key).find(key);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return covering(Slots.ofRange(range)).scan(range);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return covering(Slots.ofRange(range)).scanReverse(range);
    }

    private ShardedSnapshot covering(byte[] key) throws IOException {
        ReservedKeys.check(key);
        return covering(OptionalInt.of(ServerList.slotOf(key)));
    }

    /** Returns a view, which must not be closed, that includes the owner of a slot, or all servers if it is empty. */
    ShardedSnapshot covering(OptionalInt slot) throws IOException {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        for (Server missing = missing(slot); missing != null; missing = missing(slot)) {
            open(missing);
        }
        return new ShardedSnapshot(new Shards.Opened<>(record, parts));
    }

    /** Returns a server whose part is needed and not yet open, or {@code null} if there is none. */
    private @Nullable Server missing(OptionalInt slot) throws IOException {
        ListRecord latest = slot.isPresent() ? shards.recordFor(slot.getAsInt()) : shards.recordForAll();
        if (parts.isEmpty()) {
            record = latest;
        }
        Server missing = ShardedSnapshot.serversOf(slot, record).stream()
                .filter(server -> !parts.containsKey(server))
                .findFirst()
                .orElse(null);
        // A CLOSING record is valid only for slots that stay, and recordFor() has replaced it for any other slot.
        if (record.version() != latest.version() && (missing != null || record.step() == ListRecord.Step.CLOSING)) {
            throw new ConflictException(new IOException("the list of servers has changed"));
        }
        return missing;
    }

    /** Adds a server's part if that part contains the record, which proves that the server owns its keys. */
    private void open(Server server) throws IOException {
        Snapshot part = new TransactionSnapshot(shards.at(server).store().snapshot());
        try {
            if (record.isSameAs(part.get(ReservedKeys.record()))) {
                parts.put(server, part);
                return;
            }
        } catch (IOException | RuntimeException | Error e) {
            try (part) {
                throw e;
            }
        }
        part.close();
        shards.catchUp(server);
    }

    @Override
    public void close() throws IOException {
        closed = true;
        Shards.closeAll(parts.values());
    }
}
