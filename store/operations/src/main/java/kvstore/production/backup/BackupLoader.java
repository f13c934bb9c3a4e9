package kvstore.production.backup;

import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.base.MemoryPlan;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.ExtensionState;
import kvstore.cluster.state.GroupCursor;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.state.RestoredData;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreState;
import kvstore.net.Slots;

/**
 * Streams the keys of a backup to the groups that own their slots. Each shard of the backup is scanned once, from where
 * an earlier run stopped, and several are scanned in parallel.
 *
 * <p><b>Threads.</b> Call {@link #load} once. It uses threads of its own.
 */
final class BackupLoader {
    private static final int MAX_READERS = 4;

    /** The heap that a reader needs for batches and caches. */
    private static final long READER_BYTES = 64L << 20;

    /** A reader scans its shard once, so a larger block cache would only fill with indexes and filters. */
    private static final long CACHE_BYTES = 8L << 20;

    private final StoredBackup backup;
    private final RestoreTarget target;
    private final Map<String, RestoreReply> groups;
    private final Path scratch;
    private final StoreOptions options;
    private final Consumer<ClusterRestore.Progress> listener;
    private final ExecutorService senders = Executors.newCachedThreadPool();

    // Guarded by this.
    private final Map<String, Long> keysByGroup = new HashMap<>();
    private int partsRead;

    /** @param groups the state of each group after it has begun, starting with the cluster's first group */
    BackupLoader(
            StoredBackup backup,
            RestoreTarget target,
            Map<String, RestoreReply> groups,
            Path scratch,
            StoreOptions options,
            Consumer<ClusterRestore.Progress> listener) {
        this.backup = backup;
        this.target = target;
        this.groups = groups;
        this.scratch = scratch;
        this.options = options.withBlockCacheBytes(Math.min(options.blockCacheBytes(), CACHE_BYTES));
        this.listener = listener;
        groups.forEach((id, group) -> keysByGroup.put(id, group.getState().getKeys()));
    }

    /** Returns when every group has all its keys. */
    void load() throws IOException {
        ExecutorService readers = Executors.newFixedThreadPool(readerCount());
        try {
            CompletionService<Backup.Group> reads = new ExecutorCompletionService<>(readers);
            for (Backup.Group part : backup.groups()) {
                var _ = reads.submit(() -> read(part));
            }
            for (int i = 0; i < backup.groups().size(); i++) {
                BatchSender.await(reads.take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the restore was interrupted");
        } finally {
            stop(readers);
            stop(senders);
        }
    }

    private static int readerCount() {
        long fitting = MemoryPlan.OF_PROCESS.heapBytes() / READER_BYTES;
        return (int) Math.max(1, Math.min(MAX_READERS, fitting));
    }

    /** Waits for the threads, because the caller deletes the scratch directory next. */
    private static void stop(ExecutorService threads) {
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Backup.Group read(Backup.Group part) throws IOException {
        backup.use(part, scratch, options, opened -> {
            if (opened.store().extension().isActive()) {
                sendExtension(opened.store());
            }
            if (opened.store().slotCount() > 0) {
                sendKeys(part.id(), opened.store());
            }
        });
        synchronized (this) {
            partsRead += part.slots() > 0 ? 1 : 0;
            report();
        }
        return part;
    }

    private void sendKeys(String source, GroupStore store) throws IOException {
        BatchSender[] bySlot = new BatchSender[Slots.COUNT];
        List<BatchSender> all = new ArrayList<>();
        groups.forEach((id, group) -> {
            int from = Math.max(store.slots().getFirstSlot(), group.getSlots().getFirstSlot());
            int to = Math.min(end(store.slots()), end(group.getSlots()));
            if (from < to) {
                BatchSender sender = sender(source, id, group.getState());
                Arrays.fill(bySlot, from, to, sender);
                all.add(sender);
            }
        });
        byte[] resumeAt = all.stream()
                .map(BatchSender::loaded)
                .min(Arrays::compareUnsigned)
                .orElseThrow();
        KeyRange range =
                ClusterRestore.rangeOf(firstGroup().getValue().getState().getPlan());
        try (GroupSnapshot snapshot = store.snapshot();
                GroupCursor cursor =
                        snapshot.scan(resumeAt.length == 0 ? range : range.intersection(KeyRange.of(resumeAt, null)))) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                long ttlMillis = cursor.timeToLive().map(Duration::toMillis).orElse(0L);
                bySlot[Slots.of(UnsafeByteOperations.unsafeWrap(key))].add(key, cursor.value(), ttlMillis);
            }
        }
        drain(all);
    }

    private static int end(OwnedSlots slots) {
        return slots.getFirstSlot() + slots.getSlots();
    }

    /**
     * Builds the extension's records in a temporary store, as a restore into a directory does, and sends them. They
     * depend only on the backup and the stored state, so a resumed restore builds the same ones.
     */
    private void sendExtension(GroupStore source) throws IOException {
        RestoreState begun = firstGroup().getValue().getState();
        RestorePlan plan = begun.getPlan();
        Extension.Restore restore = new Extension.Restore(
                source.settings(),
                plan.getRevision(),
                Instant.ofEpochMilli(plan.getTimeMillis()),
                plan.getPrefix().isEmpty(),
                begun.getClockMillis());
        BatchSender sender =
                sender(RestoreApplier.EXTENSION_SOURCE, firstGroup().getKey(), begun);
        forEachExtensionRecord(source, restore, scratch, options, (key, value) -> sender.add(key, value, 0));
        drain(List.of(sender));
    }

    /** Receives stored records, in key order. */
    @FunctionalInterface
    interface RecordSink {
        void add(byte[] key, byte[] value) throws IOException;
    }

    /** Visits the records that the extension of a group has after a restore. */
    static void forEachExtensionRecord(
            GroupStore source, Extension.Restore restore, Path scratch, StoreOptions options, RecordSink sink)
            throws IOException {
        Path directory = scratch.resolve("extension");
        try (KeyValueStore records =
                StorageEngine.named("leveled").open(directory, options.withDurability(Durability.NONE))) {
            var _ = RestoredData.copyExtension(source, records, restore);
            try (Cursor cursor = records.scan(ExtensionState.KEYS)) {
                while (cursor.next()) {
                    sink.add(cursor.key(), cursor.value());
                }
            }
        } finally {
            Directories.remove(options.disk(), directory);
        }
    }

    private Map.Entry<String, RestoreReply> firstGroup() {
        return groups.entrySet().iterator().next();
    }

    private static void drain(List<BatchSender> all) throws IOException {
        for (BatchSender sender : all) {
            sender.send();
        }
        for (BatchSender sender : all) {
            sender.await();
        }
    }

    private BatchSender sender(String source, String group, RestoreState begun) {
        BatchSender.Sink sink = step -> {
            RestoreState after = target.apply(group, step).getState();
            synchronized (this) {
                keysByGroup.merge(group, after.getKeys(), Math::max);
                report();
            }
            return after;
        };
        return new BatchSender(source, begun, sink, senders);
    }

    private synchronized void report() {
        long keys = keysByGroup.values().stream().mapToLong(Long::longValue).sum();
        int parts =
                (int) backup.groups().stream().filter(part -> part.slots() > 0).count();
        listener.accept(new ClusterRestore.Progress(keys, partsRead, parts));
    }
}
