package kvstore.cluster.scatter;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.ReadPoint;
import kvstore.sharded.MergedCursor;
import org.jspecify.annotations.Nullable;

/** A snapshot composed of one snapshot per shard. Each shows a single point in time, but not necessarily the same one. */
public final class CompositeSnapshot implements VersionedSnapshot {
    private final SlotMap slots;
    private final Map<String, Snapshot> parts;

    private CompositeSnapshot(SlotMap slots, Map<String, Snapshot> parts) {
        this.slots = slots;
        this.parts = parts;
    }

    /** Completes when all shards' snapshots are open. If one fails, the others are closed. */
    public static CompletableFuture<Snapshot> of(SlotMap slots, Map<String, CompletableFuture<Snapshot>> parts) {
        return CompletableFuture.allOf(parts.values().toArray(CompletableFuture[]::new))
                .handle((all, failure) -> {
                    Map<String, Snapshot> taken = new HashMap<>();
                    parts.forEach((group, part) -> {
                        if (!part.isCompletedExceptionally()) {
                            taken.put(group, part.join());
                        }
                    });
                    CompositeSnapshot whole = new CompositeSnapshot(slots, taken);
                    if (failure != null) {
                        whole.closeQuietly(failure);
                        throw failure instanceof CompletionException told ? told : new CompletionException(failure);
                    }
                    return whole;
                });
    }

    /**
     * Like {@link #of}, but fails only if no shard's snapshot can be opened. Reads of the other shards fail instead. For
     * a transaction, which may not need all shards.
     */
    public static CompletableFuture<Snapshot> ofAvailable(
            SlotMap slots, Map<String, CompletableFuture<Snapshot>> parts) {
        Map<String, CompletableFuture<Snapshot>> tolerant = new HashMap<>();
        for (PlacedGroup shard : slots.groups()) {
            tolerant.put(
                    shard.getGroup(),
                    Objects.requireNonNull(parts.get(shard.getGroup()))
                            .exceptionally(failure -> new UnavailableShard(shard, failure)));
        }
        return of(slots, tolerant)
                .thenCompose(whole -> parts.values().stream().allMatch(CompletableFuture::isCompletedExceptionally)
                        ? of(slots, parts)
                        : CompletableFuture.completedFuture(whole));
    }

    private void closeQuietly(Throwable because) {
        try {
            close();
        } catch (IOException | RuntimeException e) {
            because.addSuppressed(e);
        }
    }

    @Override
    public List<ReadPoint> readPoints() {
        return parts.values().stream()
                .flatMap(part -> VersionedSnapshot.readPointsOf(part).stream())
                .toList();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return partOf(key).get(key);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return partOf(key).find(key);
    }

    @Override
    public @Nullable CompletableFuture<@Nullable Entry> findRemote(byte[] key) throws IOException {
        return VersionedSnapshot.findRemote(partOf(key), key);
    }

    private Snapshot partOf(byte[] key) {
        String group = slots.groupOf(ByteString.copyFrom(key)).getGroup();
        return Objects.requireNonNull(parts.get(group));
    }

    /** Returns only one part for a range within a hash tag. */
    private Collection<Snapshot> partsOf(KeyRange range) {
        List<PlacedGroup> owners = slots.groupsOf(range);
        return owners.size() == 1
                ? List.of(Objects.requireNonNull(parts.get(owners.get(0).getGroup())))
                : parts.values();
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return merged(partsOf(range), snapshot -> snapshot.scan(range), false);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return merged(partsOf(range), snapshot -> snapshot.scanReverse(range), true);
    }

    private interface Scan {
        Cursor of(Snapshot snapshot) throws IOException;
    }

    private static Cursor merged(Collection<Snapshot> scanned, Scan scan, boolean descending) throws IOException {
        List<MergedCursor.Part> cursors = new ArrayList<>();
        try {
            for (Snapshot part : scanned) {
                cursors.add(new MergedCursor.Part(scan.of(part), key -> true));
            }
        } catch (IOException | RuntimeException | Error e) {
            closeAll(cursors, e);
            throw e;
        }
        return MergedCursor.of(cursors, descending);
    }

    private static void closeAll(List<MergedCursor.Part> opened, Throwable because) {
        for (MergedCursor.Part part : opened) {
            try {
                part.cursor().close();
            } catch (IOException | RuntimeException e) {
                because.addSuppressed(e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        IOException first = null;
        for (Snapshot part : parts.values()) {
            try {
                part.close();
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
