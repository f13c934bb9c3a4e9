package kvstore.sharded;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import kvstore.WriteBatch;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.UpdateResult;
import kvstore.net.WireForms;
import kvstore.net.link.Workers;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;

/**
 * Routes versioned reads and conditional updates to the server that owns the key's slot. A call is valid only if that
 * server has the same {@link ListRecord} as this client. Versions are translated by the server's {@link
 * VersionOffsets}.
 *
 * <p><b>Threads.</b> Any. Asynchronous calls use one thread pool per server, so a server that is down does not delay
 * calls to the others.
 */
final class VersionedCalls {
    /** The location of a slot, valid while the record is current. */
    private record Place(ListRecord record, Server server, VersionOffsets offsets) {}

    private interface Call<T> {
        /** @throws OutdatedListException if the server has a different record; nothing was changed */
        T at(Place place) throws IOException;
    }

    private final Shards shards;
    private final Map<Server, Place> places = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<Server, ExecutorService> threads = new HashMap<>();
    private boolean closed;

    VersionedCalls(Shards shards) {
        this.shards = shards;
    }

    ClusterEntry entry(byte[] key) throws IOException {
        int slot = ServerList.slotOf(key);
        return call(slot, place -> entry(key, slot, place));
    }

    CompletableFuture<ClusterEntry> entryAsync(byte[] key) {
        int slot = ServerList.slotOf(key);
        return callAsync(slot, place -> entry(key, slot, place));
    }

    private ClusterEntry entry(byte[] key, int slot, Place place) throws IOException {
        Shard shard = shards.at(place.server());
        Found found = WireForms.of(shard.withVersions().getEntry(key));
        if (!place.record().isSameAs(shard.record())) {
            throw new OutdatedListException(place.server());
        }
        return WireForms.entry(shown(found, slot, place));
    }

    UpdateResult update(Write update) throws IOException {
        int slot = SingleSlotCheck.of(update);
        return call(slot, place -> update(update, slot, place));
    }

    CompletableFuture<UpdateResult> updateAsync(Write update) {
        int slot = SingleSlotCheck.of(update);
        return callAsync(slot, place -> update(update, slot, place));
    }

    private UpdateResult update(Write update, int slot, Place place) throws IOException {
        ClusterStore store = shards.at(place.server()).withVersions();
        if (place.record().moves(slot)) {
            note(update, place);
        }
        Written written = WireForms.of(store.update(WireForms.update(fenced(update, slot, place))));
        if (written.getRefusedCondition() == 1) {
            throw new OutdatedListException(place.server());
        }
        Written.Builder result = written.toBuilder().setVersion(place.offsets().shown(slot, written.getVersion()));
        if (written.getRefusedCondition() > 1) {
            result.setRefusedCondition(written.getRefusedCondition() - 1)
                    .setCurrent(shown(written.getCurrent(), slot, place));
        }
        return WireForms.result(result.build());
    }

    /**
     * Records the changed keys for the {@link RebalanceCopier}, which reads these notes only under a later record. The
     * notes are a separate write: if they were part of a touch-only update, its result would not carry the version of
     * the touched entries.
     */
    private void note(Write update, Place place) throws IOException {
        Shard shard = shards.at(place.server());
        WriteBatch notes = new WriteBatch();
        for (Change change : update.getChangesList()) {
            byte[] key = change.getKey().toByteArray();
            byte[] kept = change.getKind() == Change.Kind.TOUCH ? shard.store().get(key) : null;
            int valueBytes = kept == null ? change.getValue().size() : kept.length;
            notes.put(ReservedKeys.changed(place.record().round(), key), RebalanceCopier.note(key, valueBytes));
        }
        if (!shard.write(notes, place.record().bytes())) {
            throw new OutdatedListException(place.server());
        }
    }

    /**
     * Adds the record as the first condition. The other conditions are meaningless on a server that no longer owns the
     * slot.
     */
    private static Write fenced(Write update, int slot, Place place) {
        Write.Builder fenced = update.toBuilder()
                .clearConditions()
                .addConditions(Condition.newBuilder()
                        .setKey(ByteString.copyFrom(ReservedKeys.record()))
                        .setValue(ByteString.copyFrom(place.record().bytes())));
        for (Condition condition : update.getConditionsList()) {
            long version = place.offsets().atServer(slot, condition.getVersion());
            fenced.addConditions(
                    condition.hasVersion()
                            ? condition.toBuilder().setVersion(version).build()
                            : condition);
        }
        return fenced.build();
    }

    private static Found shown(Found found, int slot, Place place) {
        return found.toBuilder()
                .setVersion(place.offsets().shown(slot, found.getVersion()))
                .build();
    }

    private <T> T call(int slot, Call<T> call) throws IOException {
        while (true) {
            try {
                return call.at(placeOf(slot));
            } catch (OutdatedListException e) {
                shards.catchUp(e.server());
            }
        }
    }

    private Place placeOf(int slot) throws IOException {
        ListRecord record = shards.recordFor(slot);
        Server server = record.list().serverOf(slot);
        Place place = places.get(server);
        if (place == null || place.record().version() != record.version()) {
            place = new Place(record, server, shards.offsets(record, server));
            places.put(server, place);
        }
        return place;
    }

    private synchronized <T> CompletableFuture<T> callAsync(int slot, Call<T> call) {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.computeIfAbsent(shards.record().list().serverOf(slot), server -> Workers.few("kv-shard"))
                .execute(() -> {
                    try {
                        result.complete(call(slot, call));
                    } catch (IOException | RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                });
        return result;
    }

    /** Pending calls fail when the connections are closed. */
    synchronized void close() {
        closed = true;
        threads.values().forEach(ExecutorService::shutdown);
    }
}
