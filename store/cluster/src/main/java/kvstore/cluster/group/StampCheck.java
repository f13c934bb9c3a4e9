package kvstore.cluster.group;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.link.Callbacks;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * Leader-side validation of {@code Condition.stamp}. Stamps are local to a replica, so the state machine cannot compare
 * them. But the leader knows every write that precedes a new one in the log. It replaces a condition whose stamp is
 * outdated by one that never holds, which keeps retries deduplicated and needs no new kind of log entry.
 *
 * <p><b>Threads.</b> One proposer at a time; any thread may complete an entry.
 */
final class StampCheck {
    private static final long NO_SUCH_VERSION = -1;

    private final Function<LogEntry, CompletableFuture<GroupStore.Applied>> log;
    private final Predicate<Condition> isCurrent;

    /** The writes of the entries in flight, by sequence number. Guarded by this. */
    private final Deque<InFlight> inFlight = new ArrayDeque<>();

    private long proposed;

    /** The last entry that failed, and the last that was applied. A failed one may be applied until a later one is. */
    private long lastFailed;

    private long lastApplied;

    private record InFlight(long number, List<Write> writes) {}

    /** @param isCurrent whether the applied state has a condition's stamp, and no prepared transaction writes its key */
    StampCheck(Function<LogEntry, CompletableFuture<GroupStore.Applied>> log, Predicate<Condition> isCurrent) {
        this.log = log;
        this.isCurrent = isCurrent;
    }

    /** Proposes an entry, in which the conditions with outdated stamps are replaced. */
    CompletableFuture<GroupStore.Applied> propose(LogEntry entry) {
        boolean hasStamps = entry.getWritesList().stream().anyMatch(StampCheck::hasStamp);
        CompletableFuture<GroupStore.Applied> applied = log.apply(hasStamps ? checked(entry) : entry);
        InFlight sent = begin(entry);
        CompletableFuture<GroupStore.Applied> ended = new CompletableFuture<>();
        Callbacks.whenDone(applied, (result, failure) -> {
            end(sent, failure == null); // first, because completion proposes the next entry
            var _ = failure == null ? ended.complete(result) : ended.completeExceptionally(failure);
        });
        return ended;
    }

    private static boolean hasStamp(Write write) {
        return write.getConditionsCount() > 0
                && write.getConditionsList().stream().anyMatch(condition -> condition.getStamp() != 0);
    }

    /** Reads the entries in flight before the applied state, so that it misses none that is applied in between. */
    private LogEntry checked(LogEntry entry) {
        List<Write> earlier = new ArrayList<>();
        boolean isKnown;
        synchronized (this) {
            inFlight.forEach(sent -> earlier.addAll(sent.writes));
            isKnown = lastFailed <= lastApplied;
        }
        Set<ByteString> written = new HashSet<>();
        earlier.forEach(write -> addKeys(write, written));
        isKnown &= earlier.stream().noneMatch(ClearWrite::isIn);
        LogEntry.Builder checked = entry.toBuilder();
        for (int i = 0; i < entry.getWritesCount(); i++) {
            Write write = entry.getWrites(i);
            for (int c = 0; c < write.getConditionsCount(); c++) {
                Condition condition = write.getConditions(c);
                if (condition.getStamp() != 0
                        && (!isKnown || written.contains(condition.getKey()) || !isCurrent.test(condition))) {
                    checked.getWritesBuilder(i).getConditionsBuilder(c).setVersion(NO_SUCH_VERSION);
                }
            }
            addKeys(write, written);
            isKnown &= !ClearWrite.isIn(write);
        }
        return checked.build();
    }

    private static void addKeys(Write write, Set<ByteString> keys) {
        write.getChangesList().forEach(change -> keys.add(change.getKey()));
    }

    private synchronized InFlight begin(LogEntry entry) {
        InFlight sent = new InFlight(++proposed, entry.getWritesList());
        inFlight.add(sent);
        return sent;
    }

    private synchronized void end(InFlight sent, boolean applied) {
        inFlight.removeIf(each -> each.number == sent.number);
        if (applied) {
            lastApplied = Math.max(lastApplied, sent.number);
        } else {
            lastFailed = Math.max(lastFailed, sent.number);
        }
    }
}
