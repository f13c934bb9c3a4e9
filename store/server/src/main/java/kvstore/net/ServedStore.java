package kvstore.net;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import kvstore.Durability;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.internal.Transactions.SnapshotSource;
import kvstore.net.link.Failures;
import kvstore.net.link.MessageSizes;
import kvstore.net.link.Ranges;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.SnapshotGets;
import kvstore.net.link.SoftwareVersion;
import kvstore.net.link.Workers;
import kvstore.net.store.DiskReserve;
import kvstore.net.store.GroupedWrites;
import kvstore.net.store.LatencyAverage;
import kvstore.net.store.ServedChanges;
import kvstore.net.store.ServedTransactions;
import kvstore.net.store.ServedWatches;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Adapts any {@link KeyValueStore} for a {@link KvServer}. While the store is served, write only through the server: a
 * direct write may leave the key's version unchanged, and watchers are not notified.
 *
 * <p>A single thread applies writes in arrival order; see {@link GroupedWrites}. Reads run on a small pool, or on the
 * calling thread while they are fast. The commit of a transaction is {@linkplain ServedTransactions validated} in the
 * same way before it joins the writes, so later writes may overtake it. Each long-running request, such as a
 * compaction, gets its own thread.
 *
 * <p>If the store is one shard of a sharded store, only {@link #asShard} serves its keys.
 *
 * <p><b>Lifecycle.</b> This service does not own the store. Close the server, then this service, then the store.
 */
public final class ServedStore implements StoreService, Closeable {
    /** The maximum number of gets from one message that a single task executes sequentially. */
    private static final int READS_AT_ONCE = 32;

    /** Reading the clock stalls the processor, which could otherwise overlap the cache misses of pipelined gets. */
    private static final int READS_PER_SAMPLE = 8;

    private static final int LONG_WORK_AT_ONCE = 16;

    private final KeyValueStore store;
    private final String engine;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(Workers.named("kv-write"));
    private final StoreId.Source identity;
    private final ShardGuard shard;
    private final DiskReserve disk;
    private final ServedChanges changes;
    private final GroupedWrites writes;
    private final ServedTransactions transactions;
    private final ExecutorService validators = Workers.few("kv-validate");
    private final LatencyAverage readSpeed = new LatencyAverage();
    private final LatencyAverage snapshotSpeed = new LatencyAverage();
    private final ExecutorService readers = Workers.few("kv-read");
    private final ExecutorService longWork = Workers.atMost(LONG_WORK_AT_ONCE, "kv-maintain");

    /** Created for the first watch. Guarded by this. */
    private @Nullable ServedWatches watches;

    /** @param engine the name of the store's engine, for clients */
    public ServedStore(KeyValueStore store, String engine) {
        this(store, engine, DiskReserve.NONE, Durability.SYNC, false);
    }

    /** Serves a store whose directory and options are known. Refuses puts while its disk is nearly full. */
    public ServedStore(KeyValueStore store, String engine, Path directory, StoreOptions options) {
        this(store, engine, DiskReserve.of(directory, options), options.durability(), false);
    }

    /** Serves the store of a standby, which replication changes directly. */
    public static ServedStore ofReplica(KeyValueStore store, String engine) {
        return new ServedStore(store, engine, DiskReserve.NONE, Durability.SYNC, true);
    }

    private ServedStore(
            KeyValueStore store, String engine, DiskReserve disk, Durability durability, boolean isReplica) {
        this.disk = disk;
        this.store = store;
        StoreId own = new StoreId(UUID.randomUUID().getMostSignificantBits(), 0);
        this.identity = store instanceof StoreId.Source source ? source : () -> own;
        this.shard = new ShardGuard(store, isReplica);
        this.engine = engine;
        this.changes = new ServedChanges(store);
        this.writes = new GroupedWrites(store, changes, durability, writer);
        this.transactions = new ServedTransactions(store, changes, writes);
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        StoreId id = identity.storeId();
        return CompletableFuture.completedFuture(HelloReply.newBuilder()
                .setStore(id.value())
                .setPromotions(id.promotions())
                .setServerSoftware(SoftwareVersion.VERSION)
                .setEngine(engine)
                .setMaxKeyBytes(Limits.MAX_KEY_BYTES)
                .setMaxValueBytes(Limits.MAX_VALUE_BYTES)
                .setMaxWriteBytes(MessageSizes.MAX_WRITE_BYTES)
                .addFeatures("conditions")
                .addFeatures("watch")
                .addFeatures("compare")
                .addFeatures("ttl")
                .addFeatures("deadline")
                .addFeatures(ReadConditions.FEATURE)
                .build());
    }

    @Override
    public StoreService asShard() {
        return new ShardView();
    }

    /** Serves reads without the {@link ShardGuard}. */
    private final class ShardView implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return ServedStore.this.hello(request);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            serve(requests, false, answer);
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return open(transactions::snapshot, readers);
        }

        @Override
        public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
            return startWatch(request, client);
        }

        @Override
        public StoreService asShard() {
            return this;
        }
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        serve(requests, true, answer);
    }

    private void serve(List<Request> requests, boolean wholeStore, Consumer<Reply> answer) {
        List<Request> reads = new ArrayList<>();
        for (Request request : requests) {
            switch (request.getOperationCase()) {
                case WRITE -> {
                    Consumer<Reply> admitted = shard.admitWrite(request, wholeStore, answer);
                    if (admitted != null) {
                        addWrite(request, admitted);
                    }
                }
                case GET -> reads.add(request);
                default -> maintain(request, answer);
            }
        }
        writes.begin();
        Consumer<Reply> found = wholeStore ? shard.checkingReads(answer) : answer;
        for (int from = 0; from < reads.size(); from += READS_AT_ONCE) {
            List<Request> some = reads.subList(from, Math.min(from + READS_AT_ONCE, reads.size()));
            if (readSpeed.isQuick()) {
                get(some, found);
            } else {
                readers.execute(() -> get(some, found));
            }
        }
    }

    private void addWrite(Request request, Consumer<Reply> answer) {
        Failure noSpace = disk.refusalOf(request.getWrite());
        if (noSpace != null) {
            answer.accept(Failures.reply(request.getId(), noSpace));
        } else if (!ReadConditions.isCommit(request.getWrite())) {
            writes.add(request, answer);
        } else if (readSpeed.isQuick() && ServedTransactions.hasOnlyGets(request.getWrite(), READS_AT_ONCE)) {
            addCommit(request, answer);
        } else {
            validators.execute(() -> {
                addCommit(request, answer);
                writes.begin();
            });
        }
    }

    /** Also samples the read latency, because the gets of transactions go to their snapshots and are not measured. */
    private void addCommit(Request request, Consumer<Reply> answer) {
        long began = System.nanoTime();
        transactions.add(request, answer);
        if (ServedTransactions.hasOnlyGets(request.getWrite(), READS_AT_ONCE)) {
            readSpeed.done(began);
        }
    }

    @Override
    public @Nullable Found findNow(ByteString key) {
        return checked(findIfQuick(key, true));
    }

    @Override
    public @Nullable Found findNowWithoutVersion(ByteString key) {
        return checked(findIfQuick(key, false));
    }

    private @Nullable Found checked(@Nullable Found found) {
        return shard.refusal() == null ? found : null; // ask() reports the refusal
    }

    private @Nullable Found findIfQuick(ByteString key, boolean withVersion) {
        if (!readSpeed.isQuick()) {
            return null;
        }
        try {
            if (ThreadLocalRandom.current().nextInt(READS_PER_SAMPLE) != 0) {
                return find(key, withVersion);
            }
            long began = System.nanoTime();
            Found found = find(key, withVersion);
            readSpeed.done(began);
            return found;
        } catch (IOException | RuntimeException e) {
            return null; // the caller falls back to ask(), which reports the error
        }
    }

    private void get(List<Request> some, Consumer<Reply> answer) {
        for (Request request : some) {
            long began = System.nanoTime();
            Reply reply = get(request);
            readSpeed.done(began);
            answer.accept(reply);
        }
    }

    @Override
    public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        Executor thread = readSpeed.isQuick() && gets.size() <= READS_AT_ONCE ? Runnable::run : readers;
        thread.execute(() -> {
            long began = System.nanoTime();
            SnapshotGets.serve(open(() -> checked(store.snapshot()), Runnable::run), gets, Runnable::run, answer);
            readSpeed.done(began, gets.size());
        });
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return open(() -> checked(transactions.snapshot()), readers);
    }

    /** A Redis {@code SCAN} takes a snapshot for every few keys, so it is neither registered nor, if quick, handed off. */
    @Override
    public CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
        return open(
                () -> {
                    long began = System.nanoTime();
                    Snapshot snapshot = checked(store.snapshot());
                    snapshotSpeed.done(began);
                    return snapshot;
                },
                snapshotSpeed.isQuick() ? Runnable::run : readers);
    }

    private Snapshot checked(Snapshot snapshot) throws IOException {
        Failure refusal = shard.refusal();
        if (refusal != null) {
            snapshot.close();
            throw new RefusedException(refusal.getReason(), refusal.getMessage());
        }
        return snapshot;
    }

    private static CompletableFuture<Snapshot> open(SnapshotSource source, Executor thread) {
        CompletableFuture<Snapshot> snapshot = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                snapshot.complete(source.snapshot());
            } catch (IOException | RuntimeException | Error e) {
                snapshot.completeExceptionally(e);
            }
        });
        return snapshot;
    }

    @Override
    public CompletableFuture<Boolean> clear() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return shard.refusal() == null && changes.clear(); // for a shard, the caller's scan fails
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                validators); // the writer thread may never be idle
    }

    @Override
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        Failure refusal = shard.refusal();
        if (refusal != null) {
            client.fail(refusal);
            return WatchReceiver.NOTHING;
        }
        return startWatch(request, shard.checking(client));
    }

    private WatchReceiver.Source startWatch(WatchRequest request, WatchReceiver client) {
        if (!request.getGroup().isEmpty()) {
            client.fail(Failures.of(
                    Reason.UNSUPPORTED,
                    "this server is not sharded; watch without a group: group=" + request.getGroup()));
            return WatchReceiver.NOTHING;
        }
        return watches().watch(request, client);
    }

    private synchronized ServedWatches watches() {
        ServedWatches begun = watches;
        if (begun == null) {
            begun = new ServedWatches(changes);
            watches = begun;
        }
        return begun;
    }

    /** Waits for accepted requests to finish. */
    @Override
    public void close() {
        synchronized (this) {
            if (watches != null) {
                watches.close();
            }
        }
        Workers.close(validators); // first, because they submit to the writer
        Workers.close(writer);
        Workers.close(readers);
        Workers.close(longWork);
    }

    private Reply get(Request request) {
        Get get = request.getGet();
        try {
            Found found = find(get.getKey(), true);
            if (get.getWithStamp()) {
                found = found.toBuilder()
                        .setStamp(changes.stamps().of(get.getKey()))
                        .build();
            }
            return Reply.newBuilder()
                    .setId(request.getId())
                    .setFound(get.getWithoutValue() ? StoreService.withoutValue(found) : found)
                    .build();
        } catch (IOException | RuntimeException | Error e) {
            return Failures.reply(request.getId(), Failures.of(e));
        }
    }

    private Found find(ByteString key, boolean withVersion) throws IOException {
        long version = withVersion ? changes.versions().of(key) : 0; // must be read before the value
        return found(store.find(key.toByteArray()), version);
    }

    /**
     * Converts an entry to its protocol message.
     *
     * @param entry must not be modified afterwards
     */
    public static Found found(@Nullable Entry entry, long version) {
        return SnapshotGets.found(entry, version);
    }

    private void maintain(Request request, Consumer<Reply> answer) {
        try {
            longWork.execute(() -> answer.accept(maintained(request)));
        } catch (RejectedExecutionException e) {
            String message = LONG_WORK_AT_ONCE + " flushes, syncs and compactions are running already; try again later";
            answer.accept(Failures.reply(request.getId(), Failures.of(Reason.UNAVAILABLE, message)));
        }
    }

    private Reply maintained(Request request) {
        Reply.Builder reply = Reply.newBuilder().setId(request.getId());
        try {
            switch (request.getOperationCase()) {
                case SYNC -> store.sync();
                case FLUSH -> store.flush();
                case COMPACT -> store.compact(Ranges.of(request.getCompact().getRange()));
                case STATS -> reply.setFigures(StatsMessage.of(store.stats()));
                default ->
                    throw new UnsupportedOperationException(
                            "this server does not know the request " + request.getOperationCase());
            }
            return reply.build();
        } catch (IOException | RuntimeException | Error e) {
            return Failures.reply(request.getId(), Failures.of(e));
        }
    }
}
