package kvstore.cluster.scatter;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.net.CrossSlotException;
import kvstore.net.Slots;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/** Splits a write by shard. Each shard applies its own part; there are no cross-shard transactions. */
public final class WriteSplitter {
    private WriteSplitter() {}

    /**
     * Returns the request for each shard; a single part if all keys are in one shard.
     *
     * @throws IllegalArgumentException if the write must be atomic but spans several shards
     */
    public static Map<String, Request> parts(Request request, SlotMap slots) {
        Write write = request.getWrite();
        if (ReadConditions.isCommit(write)) {
            // Even if its keys have been split up since: this may be the retry of a commit that was applied before.
            return Map.of(slots.groupOf(write.getConditions(0).getKey()).getGroup(), request);
        }
        List<ByteString> keys = Stream.concat(
                        write.getConditionsList().stream().map(Condition::getKey),
                        write.getChangesList().stream().map(Change::getKey))
                .toList();
        if (keys.isEmpty()) {
            return Map.of(slots.groups().get(0).getGroup(), request);
        }
        String first = slots.groupOf(keys.get(0)).getGroup();
        ByteString other = keys.stream()
                .filter(key -> !slots.groupOf(key).getGroup().equals(first))
                .findFirst()
                .orElse(ByteString.EMPTY);
        if (other.isEmpty()) {
            return Map.of(first, request);
        }
        if (!write.getApart() || write.getConditionsCount() > 0) {
            throw new CrossSlotException("this cluster is sharded, and a batch must stay within one shard, but "
                    + Slots.text(keys.get(0)) + " and " + Slots.text(other)
                    + " are in different shards; keys with the same {tag} are always in one shard, such as "
                    + Slots.suggestion(keys.get(0), other));
        }
        return apart(request, slots);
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
