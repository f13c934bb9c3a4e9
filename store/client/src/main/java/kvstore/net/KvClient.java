package kvstore.net;

import static kvstore.net.client.CallStyle.ASYNCHRONOUS;
import static kvstore.net.client.CallStyle.BLOCKING;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StoreStats;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.internal.RangeDeletes;
import kvstore.internal.Transactions;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.client.CallStyle;
import kvstore.net.client.CallTimeout;
import kvstore.net.client.FailoverCursor;
import kvstore.net.client.FirstConnection;
import kvstore.net.client.HandshakeState;
import kvstore.net.client.OrderedWrites;
import kvstore.net.client.RemoteCursor;
import kvstore.net.client.RemoteSnapshot;
import kvstore.net.client.RemoteTransactions;
import kvstore.net.client.RemoteWatch;
import kvstore.net.client.ReplyDecoder;
import kvstore.net.client.RetryLoop;
import kvstore.net.client.Route;
import kvstore.net.client.Writes;
import kvstore.net.link.HostResolver;
import kvstore.net.link.OneShard;
import kvstore.net.link.Ranges;
import kvstore.net.v1.Compact;
import kvstore.net.v1.Flush;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.ScanRequest;
import kvstore.net.v1.Stats;
import kvstore.net.v1.Sync;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * A client for a remote store. It supports all operations of a local store except {@link #checkpoint} and {@link
 * #picture}, which need the server's files.
 *
 * <p><b>Asynchronous calls.</b> Methods such as {@link #putAsync} return immediately. Hundreds of concurrent requests
 * are much faster than sequential ones. A single server applies successful writes in call order, also across retries. A
 * cluster does so for the unconditional writes of each key, and commits waiting ones together. Pending requests
 * stay in memory, so limit their number. A network thread completes the futures, so dependent actions must not block:
 * use {@code thenApplyAsync} for those that do. Of the methods that take a batch, only {@link #write} and {@link
 * #writeIf(ReadSet, WriteBatch)} accept range deletions. Reads, range deletions and {@link #sync} may overtake
 * pending writes.
 *
 * <p><b>Shards.</b> In a sharded cluster, batches, updates and transactions are atomic for any keys, and a {@link
 * #snapshot} shows one instant. A plain scan shows each shard at its own instant, and a watch is ordered per shard.
 *
 * <p><b>Errors.</b> If a connection is lost, the client reconnects, to the next address if there are several. It
 * retries reads, and also writes if the server deduplicates them. Otherwise an unacknowledged write fails with a {@link
 * ConnectionLostException}, and may or may not have been applied. After 30 seconds of retries, the request fails with
 * the last error.
 *
 * <p><b>Timeouts.</b> {@link #connect(String, Duration)} changes those 30 seconds. They limit retries, not the wait for
 * a server that is slow but responsive. {@link #withTimeout} sets a hard limit for each call.
 *
 * <p><b>Interrupts.</b> Interrupting a thread that is blocked in a call makes the call throw an
 * {@link java.io.InterruptedIOException}. A thread that is already interrupted can still make calls, for example to
 * release a lock, but waits at most three seconds for each. The interrupt status stays set. An interrupted write may or
 * may not be applied.
 *
 * <p><b>Threads.</b> Any. All threads share one connection per server.
 */
public final class KvClient implements ClusterStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final HandshakeState greeting;
    private final Route route;
    private final OrderedWrites writes;
    private final CallTimeout timeout;

    /** Shared with the views that {@link #withTimeout} returns. */
    private final AtomicBoolean closed;

    private KvClient(List<Address> addresses, HandshakeState greeting, Duration maxWait) {
        this.greeting = greeting;
        this.route = new Route(addresses, greeting, maxWait);
        this.writes = new OrderedWrites(greeting, route);
        this.timeout = CallTimeout.NONE;
        this.closed = new AtomicBoolean();
    }

    private KvClient(KvClient shared, CallTimeout timeout) {
        this.greeting = shared.greeting;
        this.route = shared.route;
        this.writes = shared.writes;
        this.timeout = timeout;
        this.closed = shared.closed;
    }

    /**
     * Connects to a server.
     *
     * @param addresses one or more addresses of the same store, such as {@code 127.0.0.1:7401,127.0.0.1:7402}; a standby
     *     is used only if it is the only one
     * @throws IllegalArgumentException if an address is malformed, or two of the servers have different stores
     * @throws IOException if no server answers
     */
    public static KvClient connect(String addresses) throws IOException {
        return connect(addresses, TIMEOUT);
    }

    /** Connects with a retry timeout: how long a request is retried, and how long a server may send nothing. */
    public static KvClient connect(String addresses, Duration maxWait) throws IOException {
        return connect(addresses, Login.NONE, maxWait);
    }

    /**
     * Connects to a server that uses TLS.
     *
     * @throws RefusedException with the reason {@code DENIED} if the server rejects the credentials
     */
    public static KvClient connect(String addresses, Login login) throws IOException {
        return connect(addresses, login, TIMEOUT);
    }

    /** Connects with a login and a retry timeout, as in {@link #connect(String, Duration)}. */
    public static KvClient connect(String addresses, Login login, Duration maxWait) throws IOException {
        return connect(addresses, new HandshakeState(login), maxWait);
    }

    /** Connects to one server of a sharded store, which other clients cannot read. For {@code ShardedStore}. */
    public static KvClient connectToShard(String address, Login login) throws IOException {
        return connect(address, new HandshakeState(login, OneShard.expected()), TIMEOUT);
    }

    private static KvClient connect(String addresses, HandshakeState greeting, Duration maxWait) throws IOException {
        List<Address> parsed = Address.parseAll(addresses);
        parsed.forEach(address -> HostResolver.SYSTEM.prefetch(address.host()));
        KvClient client = new KvClient(parsed, greeting, maxWait);
        try {
            FirstConnection.await(client.route, parsed);
            return client;
        } catch (IOException | RuntimeException | Error e) {
            client.close();
            throw e;
        }
    }

    /**
     * Returns a view of this client whose calls fail with a {@link java.net.SocketTimeoutException} if they take longer
     * than the timeout, including reconnects and retries. The timeout also applies to futures, to each page of a
     * cursor, and to each read of a snapshot. A write that has timed out may or may not be applied.
     *
     * <p>A view is cheap to create. It shares the connections of this client, so closing either closes both.
     *
     * @throws IllegalArgumentException if the timeout is shorter than a millisecond
     */
    public KvClient withTimeout(Duration timeout) {
        return new KvClient(this, CallTimeout.of(timeout));
    }

    /** The name of the server's engine, or {@code cluster}. */
    public String engine() {
        return greeting.engine();
    }

    /** Returns whether the server supports TTLs. */
    public boolean hasTimesToLive() {
        return greeting.has("ttl");
    }

    /** Returns whether the server listed a feature in its last handshake; see {@code HelloReply.features}. */
    public boolean hasFeature(String name) {
        return greeting.has(name);
    }

    public CompletableFuture<@Nullable Void> putAsync(byte[] key, byte[] value) {
        checkOpen();
        return write(Writes.put(key, value, greeting.limits()), ASYNCHRONOUS);
    }

    public CompletableFuture<@Nullable Void> deleteAsync(byte[] key) {
        checkOpen();
        return write(Writes.delete(key, greeting.limits()), ASYNCHRONOUS);
    }

    /** The asynchronous form of {@link #write(WriteBatch)}. The batch may be modified as soon as this returns. */
    public CompletableFuture<@Nullable Void> writeAsync(WriteBatch batch) {
        return write(batch, false, ASYNCHRONOUS);
    }

    /** The asynchronous form of {@link #writeEach}. The batch may be changed as soon as this returns. */
    public CompletableFuture<@Nullable Void> writeEachAsync(WriteBatch batch) {
        return write(batch, true, ASYNCHRONOUS);
    }

    /** Completes with the value, or with {@code null} if the key is missing. */
    public CompletableFuture<byte @Nullable []> getAsync(byte[] key) {
        return ask(getRequest(key).build(), ReplyDecoder::value);
    }

    /** Completes with the value and its remaining TTL, or with {@code null} if the key is missing. */
    public CompletableFuture<@Nullable Entry> findAsync(byte[] key) {
        return ask(getRequest(key).build(), ReplyDecoder::entry);
    }

    private Get.Builder getRequest(byte[] key) {
        checkOpen();
        greeting.limits().checkKey(key.length);
        return Get.newBuilder().setKey(ByteString.copyFrom(key));
    }

    @Override
    public CompletableFuture<ClusterEntry> getEntryAsync(byte[] key) {
        return entry(key, 0);
    }

    @Override
    public CompletableFuture<ClusterEntry> getStaleAsync(byte[] key, Duration atMost) {
        if (atMost.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "the staleness bound must be at least one millisecond; getEntry is never stale: atMost=" + atMost);
        }
        return entry(key, atMost.toMillis());
    }

    private CompletableFuture<ClusterEntry> entry(byte[] key, long staleMillis) {
        Get get = getRequest(key).setMaxStalenessMillis(staleMillis).build();
        if (staleMillis == 0 || !greeting.has("stale")) {
            greeting.require("ttl", "times to live");
        }
        return ask(get, reply -> ClusterEntry.of(reply.getFound()));
    }

    @Override
    public CompletableFuture<UpdateResult> updateAsync(Update update) {
        return update(update, ASYNCHRONOUS);
    }

    private CompletableFuture<UpdateResult> update(Update update, CallStyle style) {
        checkOpen();
        if (update.needsVersions()) {
            greeting.require("conditions", "versions");
        }
        greeting.require("ttl", "conditions and times to live");
        return send(update.checked(greeting.limits()), style, UpdateResult::new);
    }

    @Override
    public ClusterEntry getEntry(byte[] key) throws IOException {
        return ReplyDecoder.await(getEntryAsync(key));
    }

    @Override
    public ClusterEntry getStale(byte[] key, Duration atMost) throws IOException {
        return ReplyDecoder.await(getStaleAsync(key, atMost));
    }

    @Override
    public UpdateResult update(Update update) throws IOException {
        return ReplyDecoder.await(update(update, BLOCKING));
    }

    @Override
    public Watch watch(WatchQuery query) throws IOException {
        checkOpen();
        greeting.require("watch", "watches");
        return RemoteWatch.open(query.request(), route::any, timeout.min(route.patience()));
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        checkOpen();
        ReplyDecoder.await(write(Writes.put(key, value, greeting.limits()), BLOCKING));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        checkOpen();
        ReplyDecoder.await(write(Writes.delete(key, greeting.limits()), BLOCKING));
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        if (WriteBatchInternal.hasRanges(batch)) {
            RangeDeletes.write(this, transactions(), batch);
        } else {
            ReplyDecoder.await(write(batch, false, BLOCKING));
        }
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        RangeDeletes.deleteInBatches(this, range, this::writeEach);
    }

    @Override
    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
        return Transactions.begin(this, transactions(), timeout);
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        transactions().writeIf(reads, batch);
    }

    private RemoteTransactions transactions() {
        checkOpen();
        return new RemoteTransactions(this, route, greeting, writes, timeout);
    }

    /**
     * Writes a batch non-atomically, for example for a bulk import. On a sharded cluster, this avoids the two-phase
     * commit of {@link #write}. After a failure, the batch may be partly applied.
     */
    public void writeEach(WriteBatch batch) throws IOException {
        ReplyDecoder.await(write(batch, true, BLOCKING));
    }

    /** Like {@link #writeEach(WriteBatch)}, but takes an update, whose entries may have TTLs. */
    public void writeEach(Update update) throws IOException {
        checkOpen();
        greeting.require("ttl", "times to live");
        ReplyDecoder.await(write(update.checked(greeting.limits()).setApart(true), BLOCKING));
    }

    /**
     * Compare-and-set: atomically writes a batch if a key has the expected value. Returns whether the batch was
     * written. Intended for single-server stores; on a cluster, use {@link #update}.
     *
     * @param value the expected value, or {@code null} if the key must be absent
     */
    public boolean writeIf(byte[] key, byte @Nullable [] value, WriteBatch batch) throws IOException {
        checkOpen();
        if (!greeting.has("compare")) {
            throw new UnsupportedOperationException(
                    "writeIf(key, ...) needs an up-to-date single server; on a cluster, use update or a transaction: engine="
                            + greeting.engine());
        }
        Write.Builder write = Writes.batchIf(key, value, batch, greeting);
        return ReplyDecoder.await(send(write, BLOCKING, Written::getRefusedCondition)) == 0;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return ReplyDecoder.await(getAsync(key));
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return ReplyDecoder.awaitAll(keys, this::getAsync);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return ReplyDecoder.await(findAsync(key));
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return scan(range, false);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return scan(range, true);
    }

    /** Opens a snapshot, which becomes invalid if its connection is lost. */
    @Override
    public Snapshot snapshot() throws IOException {
        checkOpen();
        return open(connection -> RemoteSnapshot.open(connection, false, timeout));
    }

    @Override
    public void sync() throws IOException {
        // Not retried: if the server restarted in between, a successful retry would hide the loss of earlier writes.
        await(Request.newBuilder().setSync(Sync.getDefaultInstance()), false);
    }

    @Override
    public void flush() throws IOException {
        await(Request.newBuilder().setFlush(Flush.getDefaultInstance()), false);
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        Compact compact = Compact.newBuilder().setRange(Ranges.of(range)).build();
        await(Request.newBuilder().setCompact(compact), true);
    }

    @Override
    public StoreStats stats() {
        checkOpen();
        Request.Builder request = Request.newBuilder().setStats(Stats.getDefaultInstance());
        return ReplyDecoder.awaitUnchecked(ask(request.build(), null, true, route::stats));
    }

    /** @throws UnsupportedOperationException always, because the files are on the server */
    @Override
    public void checkpoint(Path directory) {
        checkpoint(directory, CheckpointMode.COPY);
    }

    /** @throws UnsupportedOperationException always, because the files are on the server */
    @Override
    public void checkpoint(Path directory, CheckpointMode mode) {
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(mode, "mode");
        checkOpen();
        throw new UnsupportedOperationException(
                engine().equals("cluster")
                        ? "a cluster cannot be copied by its files, because a node must never come back as it was; use"
                                + " 'kv backup': directory=" + directory
                        : "a store on the network cannot be copied from here: its files are the server's; use the"
                                + " directory itself on that machine, or export the entries: directory=" + directory);
    }

    /** @throws UnsupportedOperationException always, because the files are on the server */
    @Override
    public StorePicture picture() {
        checkOpen();
        throw new UnsupportedOperationException(
                "the internal structure of a remote store is not available; use stats()");
    }

    /** Closes the connections. Pending requests fail, so wait for their futures first. */
    @Override
    public void close() {
        closed.set(true);
        route.close();
    }

    private CompletableFuture<@Nullable Void> write(WriteBatch batch, boolean apart, CallStyle style) {
        checkOpen();
        Write.Builder write = Writes.batch(batch, greeting).setApart(apart);
        return batch.size() == 0 ? CompletableFuture.completedFuture(null) : write(write, style);
    }

    private CompletableFuture<@Nullable Void> write(Write.Builder write, CallStyle style) {
        return send(write, style, written -> null);
    }

    private <T extends @Nullable Object> CompletableFuture<T> send(
            Write.Builder write, CallStyle style, Function<Written, T> read) {
        return timeout.limit(ReplyDecoder.map(writes.send(write.build(), style), read));
    }

    private void await(Request.Builder request, boolean repeatable) throws IOException {
        checkOpen();
        ReplyDecoder.await(ask(request.build(), null, repeatable, reply -> reply));
    }

    private <T extends @Nullable Object> CompletableFuture<T> ask(Get get, Function<Reply, T> read) {
        return ask(Request.newBuilder().setGet(get).build(), get.getKey(), true, read);
    }

    private <T extends @Nullable Object> CompletableFuture<T> ask(
            Request request, @Nullable ByteString key, boolean repeatable, Function<Reply, T> read) {
        return timeout.limit(RetryLoop.begin(
                route,
                key,
                repeatable,
                connection -> ReplyDecoder.result(connection.ask(request), route::follow, read)));
    }

    /** Opens a cursor or a snapshot on any server. */
    private <T> T open(Function<StoreConnection, CompletableFuture<T>> opening) throws IOException {
        return ReplyDecoder.await(timeout.limit(RetryLoop.begin(route, null, true, opening)));
    }

    private Cursor scan(KeyRange range, boolean descending) throws IOException {
        checkOpen();
        return FailoverCursor.open(range, descending, rest -> {
            ScanRequest request = Ranges.scan(rest, descending, 0);
            return open(connection -> RemoteCursor.open(connection, request, timeout));
        });
    }

    private void checkOpen() {
        if (closed.get()) {
            throw new IllegalStateException("the client is closed");
        }
    }
}
