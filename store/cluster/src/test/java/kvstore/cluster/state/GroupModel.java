package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * A map-based reference model of applying a log. It predicts which writes succeed and which keys exist. It takes
 * versions from the store and checks that they only increase.
 */
final class GroupModel {
    private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(10);

    /** A stored value; the deadline is 0 if it has no TTL. */
    record Entry(ByteString value, long version, long deadline) {}

    /** The entries at one time. */
    private record State(Map<ByteString, Entry> entries, long clock) {}

    private static final class Client {
        private final Map<Long, Outcome> outcomes = new HashMap<>();
        private long seen;
        private long waitingFrom;
    }

    private final Map<ByteString, Entry> entries = new HashMap<>();
    private final Map<Long, Client> clients = new HashMap<>();
    private final IdentityHashMap<Write, State> snapshots = new IdentityHashMap<>();
    private long clientsEver;
    private long clock;
    private long lastVersion;

    Map<String, String> entries() {
        Map<String, String> values = new TreeMap<>();
        entries.forEach((key, entry) -> values.put(key.toStringUtf8(), entry.value.toStringUtf8()));
        return values;
    }

    @Nullable
    Entry get(ByteString key) {
        return entries.get(key);
    }

    long clock() {
        return clock;
    }

    /** Records that a transaction has read the current state. Its commit is checked against a copy of that state. */
    void began(Write commit) {
        snapshots.put(commit, new State(Map.copyOf(entries), clock));
    }

    /** Applies a log entry to the model and compares the result with the store's. */
    void check(LogEntry entry, GroupStore.Applied applied) {
        clock = Math.max(clock, entry.getClockMillis());
        entries.values().removeIf(candidate -> candidate.deadline != 0 && candidate.deadline < clock);
        for (int i = 0; i < entry.getWritesCount(); i++) {
            check(entry.getWrites(i), applied.outcomes().get(i));
        }
        for (int i = 0; i < entry.getNewClients(); i++) {
            Client client = new Client();
            client.seen = clock;
            clients.put(++clientsEver, client);
        }
        clients.values().removeIf(client -> clock - client.seen > IDLE_MILLIS);
    }

    private void check(Write write, Outcome outcome) {
        if (write.getClient() == 0) {
            judge(write, outcome);
            return;
        }
        Client client = clients.get(write.getClient());
        if (client == null) {
            assertThat(outcome).isEqualTo(Outcome.FORGOTTEN);
            return;
        }
        client.seen = clock;
        client.waitingFrom = Math.max(client.waitingFrom, write.getWaitingFrom());
        Outcome first = client.outcomes.get(write.getNumber());
        if (write.getNumber() < client.waitingFrom) {
            assertThat(outcome.kind()).isEqualTo(Outcome.Kind.OUTDATED);
        } else if (first == null) {
            judge(write, outcome);
            client.outcomes.put(write.getNumber(), outcome);
        } else {
            assertThat(outcome)
                    .usingRecursiveComparison()
                    .ignoringFields("current")
                    .isEqualTo(first);
        }
    }

    private void judge(Write write, Outcome outcome) {
        int refusedCondition = refusedCondition(write);
        assertThat(outcome.refusedCondition()).as("%s", write).isEqualTo(refusedCondition);
        assertThat(outcome.kind()).isEqualTo(refusedCondition == 0 ? Outcome.Kind.DONE : Outcome.Kind.REFUSED);
        if (refusedCondition > 0) {
            Entry entry = write.hasReadPoint() ? null : entries.get(key(write, refusedCondition - 1));
            assertThat(outcome.version()).isEqualTo(entry == null ? 0 : entry.version);
            assertThat(outcome.current()).isNotNull();
            return;
        }
        if (write.getChangesList().stream().anyMatch(change -> change.getKind() != Change.Kind.TOUCH)) {
            assertThat(outcome.version()).isGreaterThan(lastVersion);
            lastVersion = outcome.version();
        }
        write.getChangesList().forEach(change -> change(change, outcome.version()));
    }

    private int refusedCondition(Write write) {
        int place = 0;
        for (Condition condition : write.getConditionsList()) {
            place++;
            boolean holds = condition.hasUnchanged()
                    ? isUnchanged(Objects.requireNonNull(snapshots.get(write)), condition)
                    : holds(condition, entries.get(condition.getKey()));
            if (!holds) {
                return place;
            }
        }
        for (Change change : write.getChangesList()) {
            place++;
            if (change.getKind() == Change.Kind.TOUCH && !entries.containsKey(change.getKey())) {
                return place;
            }
        }
        return 0;
    }

    private boolean isUnchanged(State snapshot, Condition condition) {
        return observed(snapshot, condition).equals(observed(new State(entries, snapshot.clock), condition));
    }

    /** Returns the version of each key in the condition's range, and its TTL if the transaction has read TTLs. */
    private static Map<ByteString, List<Long>> observed(State state, Condition condition) {
        Map<ByteString, List<Long>> observed = new HashMap<>();
        state.entries.forEach((key, entry) -> {
            if (ReadConditions.range(condition).contains(key.toByteArray())) {
                boolean hasTtl = condition.getUnchanged().hasTtlChecksum() && entry.deadline != 0;
                observed.put(key, List.of(entry.version, hasTtl ? Math.max(1, entry.deadline - state.clock) : 0));
            }
        });
        return observed;
    }

    private static ByteString key(Write write, int index) {
        int change = index - write.getConditionsCount();
        return change < 0
                ? write.getConditions(index).getKey()
                : write.getChanges(change).getKey();
    }

    private static boolean holds(Condition condition, @Nullable Entry entry) {
        if (condition.hasAbsent()) {
            return condition.getAbsent() == (entry == null);
        }
        if (condition.hasVersion()) {
            return condition.getVersion() == (entry == null ? 0 : entry.version);
        }
        return entry != null && entry.value.equals(condition.getValue());
    }

    private void change(Change change, long version) {
        Entry before = entries.get(change.getKey());
        long kept = before == null ? 0 : before.deadline;
        long renewed = change.getTtlMillis() == 0 ? 0 : clock + change.getTtlMillis();
        long deadline = change.getKeepTtl() ? kept : renewed;
        switch (change.getKind()) {
            case PUT -> entries.put(change.getKey(), new Entry(change.getValue(), version, deadline));
            case DELETE -> entries.remove(change.getKey());
            default ->
                entries.computeIfPresent(
                        change.getKey(), (key, entry) -> new Entry(entry.value, entry.version, deadline));
        }
    }
}
