package kvstore.cluster.scatter;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.link.ReadConditions;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/** Routes a write to its shard, or splits it if its changes need not be atomic. */
public final class WriteSplitter {

    private WriteSplitter() {}

    /** Returns whether a write must be atomic although it spans shards. */
    public static boolean needsTwoPhases(Write write, SlotMap slots) {
        if (ReadConditions.isCommit(write)) {
            // With one read point, the first key decides even if the keys have been split up since: this may be the
            // retry of a commit that was applied before.
            return write.getReadPointsCount() > 0;
        }
        return ClearWrite.is(write) || (!isApart(write) && spansShards(write, slots));
    }

    /** Returns the request for each shard, for a write that does not {@linkplain #needsTwoPhases need two phases}. */
    public static Map<String, Request> parts(Request request, SlotMap slots) {
        Write write = request.getWrite();
        return isApart(write) && spansShards(write, slots)
                ? apart(request, slots)
                : Map.of(home(write, slots).getGroup(), request);
    }

    /**
     * Returns the shard of a write's first key. That shard has the outcome of any earlier attempt in its client
     * sessions, even of one that was applied before the data was sharded.
     */
    public static PlacedGroup home(Write write, SlotMap slots) {
        if (write.getConditionsCount() > 0) {
            return slots.groupOf(write.getConditions(0).getKey());
        }
        return write.getChangesCount() > 0
                ? slots.groupOf(write.getChanges(0).getKey())
                : slots.groups().get(0);
    }

    private static boolean isApart(Write write) {
        return write.getApart() && write.getConditionsCount() == 0;
    }

    private static boolean spansShards(Write write, SlotMap slots) {
        if (write.getConditionsCount() + write.getChangesCount() < 2) {
            return false;
        }
        String home = home(write, slots).getGroup();
        return Stream.concat(
                        write.getConditionsList().stream().map(Condition::getKey),
                        write.getChangesList().stream().map(Change::getKey))
                .anyMatch(key -> !slots.groupOf(key).getGroup().equals(home));
    }

    /** Every part keeps the write's request number, so each shard deduplicates its own part of a retry. */
    private static Map<String, Request> apart(Request request, SlotMap slots) {
        Map<String, Write.Builder> writes = new LinkedHashMap<>();
        for (Change change : request.getWrite().getChangesList()) {
            writes.computeIfAbsent(
                            slots.groupOf(change.getKey()).getGroup(),
                            group -> request.getWrite().toBuilder().clearChanges())
                    .addChanges(change);
        }
        Map<String, Request> parts = new LinkedHashMap<>();
        writes.forEach((group, write) ->
                parts.put(group, request.toBuilder().setWrite(write).build()));
        return parts;
    }
}
