package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import kvstore.net.StoreService;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;

/**
 * The read set of a batch of actions, fetched concurrently. Value sizes are unknown in advance, so values that exceed
 * the memory limit are dropped as they arrive.
 */
final class BatchReads {
    /** The memory limit. Equal to the largest value, so that a single value always fits. */
    static final int MAX_BYTES = 64 << 20;

    /** Smaller values are not counted, because their total is insignificant. */
    private static final int LARGE_BYTES = 64 << 10;

    /** A snapshot is lost only when the node that holds it fails. */
    private static final int SNAPSHOT_ATTEMPTS = 3;

    private final Map<ByteString, Found> found = new HashMap<>();
    private final Map<ByteString, Failure> failed = new HashMap<>();
    private final Set<ByteString> dropped = new HashSet<>();

    /** The stamps of keys that were read from a snapshot; see {@link #addStamps}. */
    private final Map<ByteString, KeyStamp> laterStamps = new HashMap<>();

    /** The gets that {@link StoreService#findNow} could not serve. */
    private final List<Request> slow = new ArrayList<>();

    private final AtomicLong largeBytes = new AtomicLong();

    /** {@code null} if the keys are read separately; otherwise the threads for {@link StoreService#getAtomically}. */
    private final @Nullable Executor snapshotReaders;

    private boolean needsVersions = true;

    private BatchReads(@Nullable Executor snapshotReaders) {
        this.snapshotReaders = snapshotReaders;
    }

    /**
     * Reads each key separately, with its version unless all actions are read-only.
     *
     * @param done called on the thread that reads the last entry, possibly before this method returns
     */
    static void read(StoreService service, List<OnEntries> actions, Consumer<BatchReads> done) {
        BatchReads reads = new BatchReads(null);
        reads.needsVersions = !actions.stream().allMatch(OnEntries::readOnly);
        reads.fetch(service, actions, done);
    }

    /** Like {@link #read}, but reads all keys at one instant. The entries have no versions. */
    static void readAtomically(RedisServer.Shared shared, List<OnEntries> actions, Consumer<BatchReads> done) {
        readSnapshot(shared, actions, SNAPSHOT_ATTEMPTS, snapshot -> {
            if (actions.stream().allMatch(OnEntries::readOnly)) {
                done.accept(snapshot);
            } else {
                snapshot.addStamps(shared.service(), actions, done);
            }
        });
    }

    private static void readSnapshot(
            RedisServer.Shared shared, List<OnEntries> actions, int attempts, Consumer<BatchReads> done) {
        new BatchReads(shared.readers()).fetch(shared.service(), actions, entries -> {
            if (attempts > 1 && entries.hasLostSnapshot()) {
                readSnapshot(shared, actions, attempts - 1, done);
            } else {
                done.accept(entries);
            }
        });
    }

    private boolean hasLostSnapshot() {
        return failed.values().stream().anyMatch(failure -> failure.getReason() == Failure.Reason.SNAPSHOT_GONE);
    }

    /**
     * Adds the stamps that a snapshot lacks. They are read after the snapshot: a key that still has its watched
     * stamp then, had it in the snapshot too.
     */
    private void addStamps(StoreService service, List<OnEntries> actions, Consumer<BatchReads> done) {
        BatchReads later = new BatchReads(null);
        actions.stream()
                .flatMap(action -> action.finds().stream())
                .filter(key ->
                        found.getOrDefault(key, Found.getDefaultInstance()).hasValue())
                .forEach(key -> later.add(service, key, false));
        later.askForSlow(service, versions -> {
            versions.found.forEach(
                    (key, entry) -> laterStamps.put(key, entry.hasValue() ? KeyStamp.of(entry) : KeyStamp.CHANGED));
            found.keySet().removeAll(versions.failed.keySet());
            failed.putAll(versions.failed);
            done.accept(this);
        });
    }

    boolean isAtomic() {
        return snapshotReaders != null;
    }

    private void fetch(StoreService service, List<OnEntries> actions, Consumer<BatchReads> done) {
        for (OnEntries action : actions) {
            action.reads().forEach(key -> add(service, key, true));
        }
        for (OnEntries action : actions) {
            action.finds().forEach(key -> add(service, key, false));
        }
        askForSlow(service, done);
    }

    private void add(StoreService service, ByteString key, boolean value) {
        if (found.containsKey(key) || dropped.contains(key)) {
            return;
        }
        // The empty key never exists, but clients may request it.
        Found entry = key.isEmpty() ? Found.getDefaultInstance() : isAtomic() ? null : findNow(service, key);
        if (entry == null) {
            found.put(key, Found.getDefaultInstance());
            slow.add(Request.newBuilder()
                    .setId(slow.size())
                    .setGet(Get.newBuilder().setKey(key).setWithoutValue(!value))
                    .build());
        } else if (value && isTooMuch(entry)) {
            dropped.add(key);
        } else {
            found.put(key, value ? entry : StoreService.withoutValue(entry));
        }
    }

    private @Nullable Found findNow(StoreService service, ByteString key) {
        return needsVersions ? service.findNow(key) : service.findNowWithoutVersion(key);
    }

    private void askForSlow(StoreService service, Consumer<BatchReads> done) {
        if (slow.isEmpty()) {
            done.accept(this);
            return;
        }
        AtomicReferenceArray<@Nullable Reply> replies = new AtomicReferenceArray<>(slow.size());
        AtomicInteger missing = new AtomicInteger(slow.size());
        Consumer<Reply> receiver = reply -> {
            int place = (int) reply.getId();
            if (slow.get(place).getGet().getWithoutValue()) {
                replies.set(place, withoutValue(reply));
            } else if (!isTooMuch(reply.getFound())) {
                replies.set(place, reply);
            }
            if (missing.decrementAndGet() == 0) {
                for (int i = 0; i < slow.size(); i++) {
                    keep(slow.get(i).getGet().getKey(), replies.get(i));
                }
                done.accept(this);
            }
        };
        if (snapshotReaders == null) {
            service.ask(slow, receiver);
        } else {
            service.getAtomically(slow, snapshotReaders, receiver);
        }
    }

    /** Strips the value, which older cluster nodes send even when it was not requested. */
    private static Reply withoutValue(Reply reply) {
        return reply.getFound().getValue().isEmpty()
                ? reply
                : reply.toBuilder()
                        .setFound(StoreService.withoutValue(reply.getFound()))
                        .build();
    }

    private void keep(ByteString key, @Nullable Reply reply) {
        if (reply != null && !reply.hasFailure()) {
            found.put(key, reply.getFound());
            return;
        }
        found.remove(key);
        if (reply == null) {
            dropped.add(key);
        } else {
            failed.put(key, reply.getFailure());
        }
    }

    private boolean isTooMuch(Found entry) {
        int size = entry.getValue().size();
        return size > LARGE_BYTES && largeBytes.addAndGet(size) > MAX_BYTES;
    }

    /** Returns the number of leading actions for which no value was dropped. */
    int possible(List<OnEntries> actions) {
        for (int i = 0; i < actions.size() && !dropped.isEmpty(); i++) {
            if (actions.get(i).reads().stream().anyMatch(dropped::contains)) {
                return i;
            }
        }
        return actions.size();
    }

    /**
     * Returns an entry of the read set.
     *
     * @throws CommandException if it could not be read
     */
    Found get(ByteString key) {
        Found entry = found.get(key);
        if (entry != null) {
            return entry;
        }
        if (dropped.contains(key)) {
            throw tooMuch();
        }
        Failure failure = failed.get(key);
        if (failure == null) {
            throw new IllegalStateException("the command did not declare that it reads this key: key=" + key);
        }
        throw RedisErrors.of(failure);
    }

    KeyStamp stamp(ByteString key) {
        return laterStamps.getOrDefault(key, KeyStamp.of(get(key)));
    }

    static CommandException tooMuch() {
        return new CommandException(
                "ERR the values have more than " + MAX_BYTES + " bytes together; ask for fewer keys at a time");
    }
}
