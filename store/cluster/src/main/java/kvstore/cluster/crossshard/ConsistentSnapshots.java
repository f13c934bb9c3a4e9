package kvstore.cluster.crossshard;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.crossshard.ValidatedSnapshot.Changes;
import kvstore.cluster.crossshard.ValidatedSnapshot.Validation;
import kvstore.cluster.group.Timer;
import kvstore.cluster.scatter.CompositeSnapshot;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.ShardCall;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Ranges;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots of several shards that show one instant, without timestamps. The first round opens a snapshot of each
 * shard. The second round {@linkplain Cut validates} them: each leader reports the keys that have changed since, and
 * those that a prepared transaction may write.
 *
 * <p>If keys that the reader needs keep changing, the retry pauses the writes {@linkplain KeyHolds of those
 * keys}. It pauses {@linkplain WriteHolds whole shards} for a range, if a shard could not list its changed
 * keys, and as a last resort.
 */
public final class ConsistentSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(ConsistentSnapshots.class);

    private static final int OPTIMISTIC_ATTEMPTS = 2;
    private static final int LAST_KEY_HOLD_ATTEMPT = 4;
    private static final int MAX_ATTEMPTS = 6;

    /** Bounds the size of a call, and the leader's work for it. */
    private static final int MAX_HELD_KEY_BYTES = 64 << 10;

    /** The limit of the first hold, which doubles with each retry. Validation normally ends it much sooner. */
    private static final int FIRST_HOLD_MILLIS = 400;

    private final Shards shards;
    private final Waits waits;

    // Guarded by this.
    private List<CompletableFuture<Snapshot>> waitingTransactions = new ArrayList<>();
    private boolean openingForTransactions;

    public ConsistentSnapshots(Shards shards, Timer timer) {
        this.shards = shards;
        this.waits = new Waits(timer);
    }

    /** Opens a snapshot in which these ranges show one instant. It involves only the shards that own them. */
    public CompletableFuture<Snapshot> open(SlotMap slots, List<KeyRange> ranges) {
        Set<String> owners = new HashSet<>();
        ranges.forEach(range -> slots.groupsOf(range).forEach(shard -> owners.add(shard.getGroup())));
        List<PlacedGroup> involved = slots.groups().stream()
                .filter(shard -> owners.contains(shard.getGroup()))
                .toList();
        return attempt(1, true, slots, involved, ranges);
    }

    /**
     * Opens a snapshot of a range that has every write acknowledged before the call. It shows one instant only if the
     * range is within one shard; in exchange, a scan of all shards never pauses writes.
     */
    public CompletableFuture<Snapshot> openForScan(SlotMap slots, KeyRange range) {
        if (slots.groupsOf(range).size() == 1) {
            return open(slots, List.of(range));
        }
        Map<String, CompletableFuture<Snapshot>> parts = new LinkedHashMap<>();
        slots.groups().forEach(shard -> parts.put(shard.getGroup(), openAfterEarlierCommits(shard, range)));
        return CompositeSnapshot.of(slots, parts);
    }

    private CompletableFuture<Snapshot> openAfterEarlierCommits(PlacedGroup shard, KeyRange range) {
        return shards.open(shard).thenCompose(part -> {
            if (!readPointOf(part).getPrepared()) {
                return CompletableFuture.completedFuture(part);
            }
            discard(part);
            ShardCall await =
                    ShardCall.newBuilder().setAwaitResolved(Ranges.of(range)).build();
            return shards.call(shard.getGroup(), await).thenCompose(resolved -> shards.open(shard));
        });
    }

    private static ReadPoint readPointOf(Snapshot part) {
        return VersionedSnapshot.readPointsOf(part).stream().findFirst().orElse(ReadPoint.getDefaultInstance());
    }

    private CompletableFuture<Snapshot> attempt(
            int number, boolean mayHoldKeys, SlotMap slots, List<PlacedGroup> involved, List<KeyRange> ranges) {
        int holdMillis = number <= OPTIMISTIC_ATTEMPTS ? 0 : FIRST_HOLD_MILLIS << (number - OPTIMISTIC_ATTEMPTS - 1);
        boolean holdsKeys = mayHoldKeys && holdMillis > 0 && number <= LAST_KEY_HOLD_ATTEMPT;
        Cut cut = cut(involved, holdMillis).holding(holdsKeys ? keysByShard(slots, ranges) : Map.of());
        CompletableFuture<Boolean> held = holdMillis == 0
                ? CompletableFuture.completedFuture(true)
                : cut.begin().handle((points, failure) -> failure == null);
        // Without its holds, the attempt still shows whether a shard is down, and ends the retries if so.
        return held.thenCompose(isHeld -> {
            Validation validation = new Validation();
            return CompositeSnapshot.of(slots, openAndValidate(cut, involved, validation))
                    .thenCompose(all -> {
                        ValidatedSnapshot snapshot =
                                new ValidatedSnapshot(all, slots, validation, new AtomicInteger(1));
                        if (ranges.stream().allMatch(snapshot::admit)) {
                            return CompletableFuture.completedFuture(snapshot);
                        }
                        discard(snapshot);
                        return number < MAX_ATTEMPTS
                                ? attempt(number + 1, validation.listsKeys(), slots, involved, ranges)
                                : CompletableFuture.failedFuture(ShardReplica.locked());
                    });
        });
    }

    /** Returns an empty map unless the ranges are single keys that fit into a hold. */
    private static Map<String, List<ByteString>> keysByShard(SlotMap slots, List<KeyRange> ranges) {
        List<ByteString> keys = new ArrayList<>();
        int bytes = 0;
        for (KeyRange range : ranges) {
            byte[] key = range.onlyKey();
            if (key == null || bytes + key.length > MAX_HELD_KEY_BYTES) {
                return Map.of();
            }
            bytes += key.length;
            keys.add(ByteString.copyFrom(key));
        }
        return keys.stream()
                .collect(Collectors.groupingBy(key -> slots.groupOf(key).getGroup()));
    }

    /**
     * Opens a snapshot of all available shards without any hold. A read fails if it might not show the same instant as
     * the others. Transactions that begin while a snapshot is being opened share the next one.
     */
    public CompletableFuture<Snapshot> openForTransaction() {
        CompletableFuture<Snapshot> opened = new CompletableFuture<>();
        boolean isFirst;
        synchronized (this) {
            waitingTransactions.add(opened);
            isFirst = !openingForTransactions;
            openingForTransactions = true;
        }
        if (isFirst) {
            openForWaiting();
        }
        return opened;
    }

    private void openForWaiting() {
        List<CompletableFuture<Snapshot>> waiting = takeWaiting();
        if (waiting.isEmpty()) {
            return;
        }
        SlotMap slots = shards.slots();
        Validation validation = new Validation();
        CompletableFuture<Snapshot> opening = CompletableFuture.completedFuture(cut(slots.groups(), 0))
                .thenCompose(
                        cut -> CompositeSnapshot.ofAvailable(slots, openAndValidate(cut, slots.groups(), validation)));
        Callbacks.whenDone(opening, (all, failure) -> {
            openForWaiting(); // first, because the callbacks of the transactions may be slow
            if (failure == null) {
                AtomicInteger readers = new AtomicInteger(waiting.size());
                waiting.forEach(
                        transaction -> transaction.complete(new ValidatedSnapshot(all, slots, validation, readers)));
            } else {
                waiting.forEach(transaction -> transaction.completeExceptionally(failure));
            }
        });
    }

    private synchronized List<CompletableFuture<Snapshot>> takeWaiting() {
        List<CompletableFuture<Snapshot>> taken = waitingTransactions;
        waitingTransactions = new ArrayList<>();
        openingForTransactions = !taken.isEmpty();
        return taken;
    }

    /** Returns a new cut of these shards. */
    public Cut cut(List<PlacedGroup> involved, int holdMillis) {
        return cut(involved.stream().map(PlacedGroup::getGroup).toList(), waits.random(), holdMillis);
    }

    /** Returns a cut whose ID the caller chooses, so that separate calls can begin and validate it. */
    public Cut cut(List<String> groups, long id, int holdMillis) {
        return new Cut(shards, groups, id, holdMillis, Map.of());
    }

    /** Runs both rounds, and returns the snapshot of each shard. */
    private Map<String, CompletableFuture<Snapshot>> openAndValidate(
            Cut cut, List<PlacedGroup> involved, Validation validation) {
        Map<String, CompletableFuture<Snapshot>> parts = new LinkedHashMap<>();
        involved.forEach(shard -> parts.put(shard.getGroup(), shards.open(shard)));
        CompletableFuture<Void> allOpen = Waits.settled(parts.values());
        parts.replaceAll((group, opened) -> allOpen.thenCompose(all -> opened)
                .thenCompose(part -> validate(cut, group, part, validation))
                .whenComplete((validated, failure) -> {
                    if (failure != null) {
                        cut.release(group);
                    }
                }));
        return parts;
    }

    private static CompletableFuture<Snapshot> validate(Cut cut, String group, Snapshot part, Validation validation) {
        ReadPoint since = readPointOf(part);
        // The snapshot of a single shard is an instant by itself.
        if (cut.groups().size() == 1 && !since.getPrepared()) {
            cut.release(group);
            return CompletableFuture.completedFuture(part);
        }
        return cut.validate(group, since).handle((keys, failure) -> {
            if (failure == null) {
                validation.add(group, Changes.of(keys, since));
            } else {
                discard(part);
                throw new CompletionException(new RefusedException(
                        Reason.UNAVAILABLE, Failures.of(failure).getMessage()));
            }
            return part;
        });
    }

    private static void discard(Snapshot snapshot) {
        try {
            snapshot.close();
        } catch (IOException e) {
            LOG.warn("cannot close a snapshot; the store may keep old files until it is opened again", e);
        }
    }
}
