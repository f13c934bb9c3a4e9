package kvstore.sharded;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Slots;
import org.jspecify.annotations.Nullable;

/** One snapshot per server. All are taken under the same shard map, but not at the same instant. */
final class ShardedSnapshot implements Snapshot {
    private final Shards.Opened<Snapshot> opened;

    ShardedSnapshot(Shards.Opened<Snapshot> opened) {
        this.opened = opened;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return partOf(key).get(key);
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return MultiGet.of(keys, record(), (server, own) -> partOf(server).getAll(own));
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return partOf(key).find(key);
    }

    private Snapshot partOf(byte[] key) {
        ReservedKeys.check(key);
        return partOf(ServerList.slotOf(key));
    }

    /** Returns the snapshot of the server that owns a slot. */
    Snapshot partOf(int slot) {
        return partOf(record().list().serverOf(slot));
    }

    private Snapshot partOf(Server server) {
        return Objects.requireNonNull(opened.parts().get(server));
    }

    ListRecord record() {
        return opened.record();
    }

    /** Returns the owner of a slot, or all servers if it is empty. */
    static List<Server> serversOf(OptionalInt slot, ListRecord record) {
        return slot.isPresent()
                ? List.of(record.list().serverOf(slot.getAsInt()))
                : record.list().servers();
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return scan(range, snapshot -> snapshot.scan(range), false);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return scan(range, snapshot -> snapshot.scanReverse(range), true);
    }

    private interface Scan {
        Cursor of(Snapshot snapshot) throws IOException;
    }

    private Cursor scan(KeyRange range, Scan scan, boolean descending) throws IOException {
        Map<Server, Cursor> cursors = new LinkedHashMap<>();
        try {
            for (Server server : serversOf(Slots.ofRange(range), record())) {
                cursors.put(server, scan.of(partOf(server)));
            }
        } catch (IOException | RuntimeException | Error e) {
            Shards.closeAll(cursors.values());
            throw e;
        }
        return ShardedScan.of(new Shards.Opened<>(opened.record(), cursors), descending, slot -> true);
    }

    @Override
    public void close() throws IOException {
        opened.close();
    }
}
