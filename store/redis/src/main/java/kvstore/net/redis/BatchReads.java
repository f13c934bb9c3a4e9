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
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import kvstore.net.StoreService;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;

/**
 * The read set of a batch of actions. Value sizes are unknown in advance, so values for which the batch has no memory
 * are dropped as they arrive.
 */
final class BatchReads {
    /** The approximate heap size of the request, the reply and the map entry for one key. */
    private static final int KEY_BYTES = 256;

    /** A snapshot is lost when the node that holds it fails, or closes it because it retains too much overwritten data. */
    static final int SNAPSHOT_ATTEMPTS = 10;

    private final Map<ByteString, Found> found;
    private final Map<ByteString, Failure> failed = new HashMap<>();
    private final Set<ByteString> dropped = new HashSet<>();

    /** The watched keys with their stamps, if there are any; see {@link #addStamps}. */
    private @Nullable BatchReads stamps;

    /** The gets that {@link StoreService#findNow} could not serve. */
    private final List<Request> slow = new ArrayList<>();

    /** Tries to reserve a total size. */
    private final LongPredicate memory;

    /** Whether later actions can run in another batch, so that reading may stop at the first value that is dropped. */
    private final boolean isDivisible;

    /** The memory of all entries, including the dropped ones. */
    private long bytes;

    /** {@code null} if the keys are read separately; otherwise the threads for {@link StoreService#getAtomically}. */
    private final @Nullable Executor snapshotReaders;

    private boolean readOnly;
    private int inOrder;

    private BatchReads(@Nullable Executor snapshotReaders, List<OnEntries> actions, LongPredicate memory) {
        this.found = HashMap.newHashMap(keyCount(actions));
        this.snapshotReaders = snapshotReaders;
        this.memory = memory;
        this.isDivisible = actions.size() > 1;
        this.bytes = overheadBytes(actions);
    }

    /** Returns the memory that reading takes apart from the values. */
    static long overheadBytes(List<OnEntries> actions) {
        return (long) KEY_BYTES * keyCount(actions);
    }

    /**
     * Reads each key separately, with its version. Read-only actions need no versions, and get a snapshot unless their
     * keys can be read in order.
     *
     * @param done called on the thread that reads the last entry, possibly before this method returns
     */
    static void read(
            RedisServer.Shared shared, List<OnEntries> actions, LongPredicate memory, Consumer<BatchReads> done) {
        BatchReads reads = new BatchReads(null, actions, memory);
        reads.readOnly = actions.stream().allMatch(OnEntries::readOnly);
        if (reads.addAll(shared.service(), actions)) {
            reads.askForSlow(shared.service(), entries -> entries.addStamps(shared.service(), actions, done));
        } else {
            readAtomically(shared, actions, memory, done);
        }
    }

    /** Like {@link #read}, but reads all keys at one instant. The entries have no versions. */
    static void readAtomically(
            RedisServer.Shared shared, List<OnEntries> actions, LongPredicate memory, Consumer<BatchReads> done) {
        readSnapshot(
                shared,
                actions,
                memory,
                actions.size() == 1 ? SNAPSHOT_ATTEMPTS : 1, // a pipeline continues with fewer commands instead
                entries -> entries.addStamps(shared.service(), actions, done));
    }

    private static void readSnapshot(
            RedisServer.Shared shared,
            List<OnEntries> actions,
            LongPredicate memory,
            int attempts,
            Consumer<BatchReads> done) {
        BatchReads snapshot = new BatchReads(shared.readers(), actions, memory);
        var _ = snapshot.addAll(shared.service(), actions);
        snapshot.askForSlow(shared.service(), entries -> {
            if (attempts > 1 && entries.hasLostSnapshot()) {
                readSnapshot(shared, actions, memory, attempts - 1, done);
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

    boolean hasLostSnapshot() {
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
                later = later == null ? new BatchReads(null, List.of(), memory) : later;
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
        for (int i = 0; i < actions.size() && !(isDivisible && !dropped.isEmpty()); i++) {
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
        } else if (value && !admit(entry)) {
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
            synchronized (this) {
                if (admit(reply.getFound())) {
                    replies.set(place, reply);
                }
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

    /** Charges a value, and returns whether it may be kept. */
    private boolean admit(Found entry) {
        int size = entry.getValue().size();
        bytes += size;
        return size == 0 || memory.test(bytes);
    }

    /** Returns the memory that all entries need, including the dropped ones. */
    long bytes() {
        return bytes;
    }

    /** Returns the memory of the entries that were kept. */
    long keptBytes() {
        return dropped.isEmpty()
                ? bytes
                : found.values().stream()
                        .mapToLong(entry -> KEY_BYTES + entry.getValue().size())
                        .sum();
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
}
