package kvstore.sharded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StoreStats;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.hashing.Method;
import kvstore.internal.RangeDeletes;
import kvstore.internal.Transactions;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.Login;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.net.WireForms;
import kvstore.net.client.AddedStats;
import kvstore.net.client.Writes;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * A store that is sharded on the client side: the hash of a key determines which of several stores holds it. This
 * combines the disk space and memory of several machines.
 *
 * <p><b>Guarantees.</b> Each key has all the guarantees of a single store. A batch is atomic if its keys have the same
 * hash tag (the part in braces), such as <code>{user:1}:name</code> and <code>{user:1}:cart</code>; any other batch is
 * rejected. Scans and snapshots are point-in-time consistent per server, but not across servers.
 *
 * <p><b>Transactions</b> must read and write keys with one hash tag, and scan only within a prefix that contains the
 * whole tag. A transaction takes its snapshot at its first read, and needs only the server that owns the tag.
 *
 * <p><b>Versions, conditions and watches</b> behave as on a single server, except that all keys of an update need the
 * same hash tag. A key that moves to another server gets a higher version, and a watch restarts after a rebalance.
 * Asynchronous calls may be reordered. In-process stores ({@link #over}) support none of these features and throw
 * {@link UnsupportedOperationException}.
 *
 * <p><b>Errors.</b> When a server is down, only the calls that need it fail. A client is rejected if its server list
 * differs from the one that the servers have stored.
 *
 * <p><b>Rebalancing.</b> {@link ShardMove} changes the server list. Running clients adopt the new list automatically.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ShardedStore implements ClusterStore {
    private final Shards shards;
    private final VersionedCalls versioned;
    private final ShardedTransactions transactions;

    // Set once, by close().
    private volatile boolean closed;

    private ShardedStore(Shards shards) {
        this.shards = shards;
        this.versioned = new VersionedCalls(shards);
        this.transactions = new ShardedTransactions(this, shards);
    }

    /**
     * Connects to a sharded store on remote servers.
     *
     * @param servers the servers in the syntax of {@link ServerList#parse}, such as {@code
     *     127.0.0.1:7401,127.0.0.1:7402}
     * @throws IllegalArgumentException if the servers have a different list, or contain data from before they were
     *     sharded
     */
    public static ShardedStore connect(String servers) throws IOException {
        return connect(servers, Login.NONE);
    }

    /** Connects to a sharded store on servers that require TLS certificates. */
    public static ShardedStore connect(String servers, Login login) throws IOException {
        return open(ServerList.parse(servers), new Shards(server -> new ServedShard(server, login)));
    }

    /**
     * Creates a sharded store over in-process stores, for example one per disk. The sharded store takes ownership of
     * them and closes them.
     *
     * @param stores the stores by name; the names must never change
     */
    public static ShardedStore over(Map<String, KeyValueStore> stores) throws IOException {
        List<Server> servers =
                stores.keySet().stream().map(name -> new Server(name, name)).toList();
        try {
            return open(
                    new ServerList(Method.RENDEZVOUS, servers),
                    new Shards(server -> new LocalShard(Objects.requireNonNull(stores.get(server.name())))));
        } catch (IOException | RuntimeException | Error e) {
            Shards.closeAll(stores.values());
            throw e;
        }
    }

    static ShardedStore open(ServerList servers, Shards shards) throws IOException {
        try {
            new Membership(shards, servers).open();
            return new ShardedStore(shards);
        } catch (IOException | RuntimeException | Error e) {
            try (shards) {
                throw e;
            }
        }
    }

    /** Returns the current server list, as last seen by this client. */
    public ServerList servers() {
        return shards.record().list();
    }

    /** Returns the target server list, if a rebalance is in progress. */
    public Optional<ServerList> movingTo() {
        ListRecord record = shards.record();
        return record.step() == ListRecord.Step.CLEANING ? Optional.of(record.list()) : record.otherIfAny();
    }

    /**
     * Returns the server list of the sharded store that the given store belongs to, or empty if it is a standalone
     * store.
     */
    public static Optional<ServerList> sharing(KeyValueStore store) throws IOException {
        byte[] stored = store.get(ReservedKeys.record());
        return stored == null
                ? Optional.empty()
                : Optional.of(ListRecord.parse(stored).list());
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        ReservedKeys.check(key);
        write(ServerList.slotOf(key), new WriteBatch().put(key, value));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        ReservedKeys.check(key);
        write(ServerList.slotOf(key), new WriteBatch().delete(key));
    }

    /**
     * @throws IllegalArgumentException if the keys are not in one slot; the message suggests key names that would be
     */
    @Override
    public void write(WriteBatch batch) throws IOException {
        checkOpen();
        if (WriteBatchInternal.hasRanges(batch)) {
            RangeDeletes.write(this, () -> new OnDemandSnapshot(shards), batch);
        } else if (batch.size() > 0) {
            write(SingleSlotCheck.of(batch), batch);
        }
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        RangeDeletes.deleteInBatches(this, range, this::writeEach);
    }

    @Override
    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
        checkOpen();
        return Transactions.begin(this, transactions, timeout);
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        checkOpen();
        transactions.writeIf(reads, batch);
    }

    /**
     * Writes many entries non-atomically, as one batch per server, for example to import a file. After a failure, some
     * of the entries may have been written.
     *
     * @throws UnsupportedOperationException if the batch has a range deletion
     */
    public void writeEach(WriteBatch batch) throws IOException {
        checkOpen();
        Writes.checkNoRanges(batch);
        Batches.keys(batch).forEach(ReservedKeys::check);
        List<WriteBatch> left = new ArrayList<>(List.of(batch));
        while (!left.isEmpty()) {
            ListRecord record = shards.recordForAll();
            WriteBatch next = left.removeLast();
            for (Map.Entry<Server, WriteBatch> part :
                    Batches.divided(next, record::serverOf).entrySet()) {
                WriteBatch noted = RebalanceCopier.noting(part.getValue(), record);
                if (!shards.at(part.getKey()).write(noted, record.bytes())) {
                    shards.catchUp(part.getKey());
                    left.add(part.getValue());
                }
            }
        }
    }

    private void write(int slot, WriteBatch batch) throws IOException {
        checkOpen();
        while (true) {
            ListRecord record = shards.recordFor(slot);
            Server server = record.list().serverOf(slot);
            if (shards.at(server).write(RebalanceCopier.noting(batch, record), record.bytes())) {
                return;
            }
            shards.catchUp(server);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return read(key, store -> store.get(key));
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        checkOpen();
        ListRecord record = shards.record();
        return MultiGet.of(keys, record, (server, own) -> {
            boolean stable = record.step() != ListRecord.Step.CLOSING;
            List<byte @Nullable []> values = shards.at(server).store().getAll(own);
            if (!stable || !record.isSameAs(shards.at(server).record())) { // the server may have lost some keys
                for (int i = 0; i < own.size(); i++) {
                    values.set(i, get(own.get(i)));
                }
            }
            return values;
        });
    }

    private interface Read<T> {
        @Nullable
        T of(KeyValueStore store) throws IOException;
    }

    private <T> @Nullable T read(byte[] key, Read<T> read) throws IOException {
        ReservedKeys.check(key);
        checkOpen();
        int slot = ServerList.slotOf(key);
        while (true) {
            ListRecord record = shards.recordFor(slot);
            Server server = record.list().serverOf(slot);
            @Nullable T found = read.of(shards.at(server).store());
            // Check the record after the read: if it is unchanged, the server still owned the key when it responded.
            if (record.isSameAs(shards.at(server).record())) {
                return found;
            }
            shards.catchUp(server);
        }
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return read(key, store -> store.find(key));
    }

    @Override
    public ClusterEntry getEntry(byte[] key) throws IOException {
        ReservedKeys.check(key);
        checkOpen();
        return versioned.entry(key);
    }

    @Override
    public CompletableFuture<ClusterEntry> getEntryAsync(byte[] key) {
        ReservedKeys.check(key);
        checkOpen();
        return versioned.entryAsync(key.clone());
    }

    /** Never returns stale data, because each key has only one replica. */
    @Override
    public ClusterEntry getStale(byte[] key, Duration atMost) throws IOException {
        checkStaleness(atMost);
        return getEntry(key);
    }

    @Override
    public CompletableFuture<ClusterEntry> getStaleAsync(byte[] key, Duration atMost) {
        checkStaleness(atMost);
        return getEntryAsync(key);
    }

    private static void checkStaleness(Duration atMost) {
        if (atMost.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "the staleness bound must be at least one millisecond; getEntry is never stale: atMost=" + atMost);
        }
    }

    /**
     * @throws IllegalArgumentException if the keys are not in one slot; the message suggests key names that would be
     */
    @Override
    public UpdateResult update(Update update) throws IOException {
        checkOpen();
        return versioned.update(WireForms.of(update));
    }

    @Override
    public CompletableFuture<UpdateResult> updateAsync(Update update) {
        checkOpen();
        return versioned.updateAsync(WireForms.of(update));
    }

    @Override
    public Watch watch(WatchQuery query) throws IOException {
        checkOpen();
        return ShardedWatch.open(shards, WireForms.of(query));
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        Objects.requireNonNull(range, "range");
        checkOpen();
        return ShardedScan.of(shards.openAll(store -> store.scan(range)), false, slot -> true);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        Objects.requireNonNull(range, "range");
        checkOpen();
        return ShardedScan.of(shards.openAll(store -> store.scanReverse(range)), true, slot -> true);
    }

    @Override
    public Snapshot snapshot() throws IOException {
        checkOpen();
        return new ShardedSnapshot(shards.openAll(KeyValueStore::snapshot));
    }

    @Override
    public void sync() throws IOException {
        forEach(KeyValueStore::sync);
    }

    @Override
    public void flush() throws IOException {
        forEach(KeyValueStore::flush);
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        forEach(store -> store.compact(range));
    }

    private interface Call {
        void on(KeyValueStore store) throws IOException;
    }

    private void forEach(Call call) throws IOException {
        checkOpen();
        Shards.forEach(servers().servers(), server -> call.on(shards.at(server).store()));
    }

    /**
     * Returns sizes and counts summed over all servers. For non-additive statistics, such as percentages, returns the
     * maximum.
     */
    @Override
    public StoreStats stats() {
        checkOpen();
        List<StoreStats> all = new ArrayList<>();
        try {
            for (Server server : servers().servers()) {
                all.add(shards.at(server).store().stats());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return transactions.transactionCounters().replaceIn(AddedStats.of(all)).with("servers", all.size(), "servers");
    }

    /**
     * @throws UnsupportedOperationException always, because checkpoints of several servers would not be mutually
     *     consistent
     */
    @Override
    public void checkpoint(Path directory) {
        Objects.requireNonNull(directory, "directory");
        checkOpen();
        throw new UnsupportedOperationException(
                "a sharded store cannot be copied as a whole; copy the directory of each server, or export the entries:"
                        + " directory=" + directory);
    }

    /** @throws UnsupportedOperationException always, because each server has its own internal structure */
    @Override
    public StorePicture picture() {
        checkOpen();
        throw new UnsupportedOperationException(
                "the internal structure of a sharded store is not available; inspect one of its servers");
    }

    /** Closes the connections or the in-process stores. */
    @Override
    public void close() throws IOException {
        closed = true;
        versioned.close();
        shards.close();
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
    }
}
