package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * The read set of a batch of actions. Value sizes are unknown in advance, so values that exceed
 * the memory limit are dropped as they arrive.
 */
final class BatchReads {
    /** The memory limit. Equal to the largest value, so that a single value always fits. */
    static final int MAX_BYTES = 64 << 20;

    /** Smaller values are not counted, because their total is insignificant. */
    private static final int LARGE_BYTES = 64 << 10;

    /** A snapshot is lost only when the node that holds it fails. */
    private static final int SNAPSHOT_ATTEMPTS = 3;

    private final Map<ByteString, Found> found;
    private final Map<ByteString, Failure> failed = new HashMap<>();
    private final Set<ByteString> dropped = new HashSet<>();

    /** The watched keys with their stamps, if there are any; see {@link #addStamps}. */
    private @Nullable BatchReads stamps;

    /** The gets that {@link StoreService#findNow} could not serve. */
    private final List<Request> slow = new ArrayList<>();

    private final AtomicLong largeBytes = new AtomicLong();

    /** {@code null} if the keys are read separately; otherwise the threads for {@link StoreService#getAtomically}. */
    private final @Nullable Executor snapshotReaders;

    private boolean readOnly;
    private int inOrder;

    private BatchReads(@Nullable Executor snapshotReaders, int expectedKeys) {
        this.found = new HashMap<>(expectedKeys * 4 / 3 + 1);
        this.snapshotReaders = snapshotReaders;
    }

    /**
     * Reads each key separately, with its version. Read-only actions need no versions, and get a snapshot unless their
     * keys can be read in order.
     *
     * @param done called on the thread that reads the last entry, possibly before this method returns
     */
    static void read(RedisServer.Shared shared, List<OnEntries> actions, Consumer<BatchReads> done) {
        BatchReads reads = new BatchReads(null, keyCount(actions));
        reads.readOnly = actions.stream().allMatch(OnEntries::readOnly);
        if (reads.addAll(shared.service(), actions)) {
            reads.askForSlow(shared.service(), entries -> entries.addStamps(shared.service(), actions, done));
        } else {
            readAtomically(shared, actions, done);
        }
    }

    /** Like {@link #read}, but reads all keys at one instant. The entries have no versions. */
    static void readAtomically(RedisServer.Shared shared, List<OnEntries> actions, Consumer<BatchReads> done) {
        readSnapshot(shared, actions, SNAPSHOT_ATTEMPTS, entries -> entries.addStamps(shared.service(), actions, done));
    }

    private static void readSnapshot(
            RedisServer.Shared shared, List<OnEntries> actions, int attempts, Consumer<BatchReads> done) {
        BatchReads snapshot = new BatchReads(shared.readers(), keyCount(actions));
        var _ = snapshot.addAll(shared.service(), actions);
        snapshot.askForSlow(shared.service(), entries -> {
            if (attempts > 1 && entries.hasLostSnapshot()) {
                readSnapshot(shared, actions, attempts - 1, done);
            } else {
                done.accept(entries);
            }
        });
    }

    private static int keyCount(List<OnEntries> actions) {
        int keys = 0;
        for (OnEntries action : actions) {
            keys += action.keyCount();
        }
        return keys;
    }

    private boolean hasLostSnapshot() {
        return failed.values().stream().anyMatch(failure -> failure.getReason() == Failure.Reason.SNAPSHOT_GONE);
    }

    /**
     * Reads the stamps of watched keys after all entries: a key that still has its watched stamp then, had it when the
     * entries were read.
     */
    private void addStamps(StoreService service, List<OnEntries> actions, Consumer<BatchReads> done) {
        BatchReads later = null;
        for (OnEntries action : actions) {
            for (ByteString key : action.watches()) {
                later = later == null ? new BatchReads(null, action.watches().size()) : later;
                if (later.found.put(key, Found.getDefaultInstance()) == null && !key.isEmpty()) {
                    later.addSlow(
                            Get.newBuilder().setKey(key).setWithoutValue(true).setWithStamp(true));
                }
            }
        }
        stamps = later;
        if (later == null) {
            done.accept(this);
        } else {
            later.askForSlow(service, stamped -> done.accept(this));
        }
    }

    boolean isAtomic() {
        return snapshotReaders != null;
    }

    /** Returns the number of leading actions that have at most one key, which was read after those of the earlier ones. */
    int inOrder() {
        return inOrder;
    }

    /** Returns false, and stops reading, if the actions are read-only and need a snapshot. */
    private boolean addAll(StoreService service, List<OnEntries> actions) {
        // A key is read once, so an action that does not need its value must fetch it for a later one that does.
        Set<ByteString> valuesNeeded = null;
        ByteString last = null;
        for (int i = 0; i < actions.size(); i++) {
            OnEntries action = actions.get(i);
            if (inOrder == i && action.keyCount() == 0) {
                inOrder++;
            } else if (inOrder == i && action.keyCount() == 1) {
                ByteString key = (action.reads().isEmpty() ? action.finds() : action.reads()).get(0);
                inOrder += key.equals(last) || (slow.isEmpty() && (!has(key) || isStillCurrent(service, key))) ? 1 : 0;
                last = key;
            }
            if (readOnly && inOrder <= i) {
                return false;
            }
            for (ByteString key : action.reads()) {
                add(service, key, true);
            }
            for (ByteString key : action.finds()) {
                valuesNeeded = valuesNeeded == null ? valuesNeeded(actions) : valuesNeeded;
                add(service, key, valuesNeeded.contains(key));
            }
        }
        return true;
    }

    /** Reads a repeated key again, which is cheaper than the snapshot that read-only actions would otherwise need. */
    private boolean isStillCurrent(StoreService service, ByteString key) {
        Found entry = readOnly && !isAtomic() && !key.isEmpty() ? findNow(service, key) : null;
        return entry != null && entry.equals(found.get(key));
    }

    private static Set<ByteString> valuesNeeded(List<OnEntries> actions) {
        Set<ByteString> keys = new HashSet<>();
        actions.forEach(action -> keys.addAll(action.reads()));
        return keys;
    }

    private boolean has(ByteString key) {
        return found.containsKey(key) || dropped.contains(key);
    }

    private void add(StoreService service, ByteString key, boolean value) {
        if (has(key)) {
            return;
        }
        // The empty key never exists, but clients may request it.
        Found entry = key.isEmpty() ? Found.getDefaultInstance() : isAtomic() ? null : findNow(service, key);
        if (entry == null) {
            found.put(key, Found.getDefaultInstance());
            addSlow(Get.newBuilder().setKey(key).setWithoutValue(!value));
        } else if (value && isTooMuch(entry)) {
            dropped.add(key);
        } else {
            found.put(key, value ? entry : StoreService.withoutValue(entry));
        }
    }

    private void addSlow(Get.Builder get) {
        slow.add(Request.newBuilder().setId(slow.size()).setGet(get).build());
    }

    private @Nullable Found findNow(StoreService service, ByteString key) {
        return readOnly ? service.findNowWithoutVersion(key) : service.findNow(key);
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
            if (!isTooMuch(reply.getFound())) {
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
            OnEntries action = actions.get(i);
            if (!Collections.disjoint(dropped, action.reads()) || !Collections.disjoint(dropped, action.finds())) {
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

    /** Like {@link #get}, for a watched key. The entry has a stamp, and no value. */
    Found stamped(ByteString key) {
        return Objects.requireNonNull(stamps).get(key);
    }

    static CommandException tooMuch() {
        return new CommandException(
                "ERR the values have more than " + MAX_BYTES + " bytes together; ask for fewer keys at a time");
    }
}
