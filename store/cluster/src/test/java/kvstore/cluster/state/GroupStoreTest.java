package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.v1.LogEntry;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import kvstore.net.watches.RecentChanges;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupStoreTest {
    private static final long ELEVEN_MINUTES = TimeUnit.MINUTES.toMillis(11);

    @TempDir
    private Path directory;

    @Test
    void aRepeatedWriteGetsItsFirstVersionAndChangesNothing() throws IOException {
        try (GroupStore store = open("a")) {
            long client = store.apply(1, 1, newClient(0)).firstClient();
            store.apply(1, 2, entry(0, put(client, 1, "a", "old"), put(client, 2, "a", "new")));

            Outcome repeated = store.apply(2, 3, entry(0, put(client, 1, "a", "old")))
                    .outcomes()
                    .get(0);

            assertThat(repeated).isEqualTo(Outcome.done(1));
            assertThat(store.get(ByteString.copyFromUtf8("a")).getValue().toStringUtf8())
                    .isEqualTo("new");
            assertThat(store.progress().getRevision()).isEqualTo(2);
        }
    }

    @Test
    void clientIdleForTenMinutesOfLogTimeIsRejected() throws IOException {
        try (GroupStore store = open("a")) {
            long client = store.apply(1, 1, newClient(0)).firstClient();
            store.apply(1, 2, entry(ELEVEN_MINUTES, put(0, 0, "other", "1")));

            Outcome late = store.apply(1, 3, entry(ELEVEN_MINUTES, put(client, 1, "a", "1")))
                    .outcomes()
                    .get(0);

            assertThat(late.kind()).isEqualTo(Outcome.Kind.CLIENT_FORGOTTEN);
            assertThat(store.get(ByteString.copyFromUtf8("a")).hasValue()).isFalse();
        }
    }

    @Test
    @DisplayName("Rule 14: one group's changes evict older changes of another group")
    @LongTest
    void groupsShareTheMemoryForTheirChanges() throws IOException {
        String large = "v".repeat(1 << 20);
        try (GroupStore early = open("early");
                GroupStore late = open("late")) {
            early.apply(1, 1, entry(0, put(0, 0, "k", large), put(0, 0, "k", large)));

            for (long index = 1; index <= 2 + RecentChanges.MAX_BYTES / large.length(); index++) {
                late.apply(1, index, entry(0, put(0, 0, "k", large)));
            }

            assertThat(early.changes().after(0, 1)).isEmpty();
        }
    }

    @Test
    void aNodeThatWasStartedAgainMakesTheSameOfTheLogAsOneThatWasNot() throws IOException {
        List<LogEntry> log = randomLog(new Random(Setting.seed()));
        List<Object> outcomes = new ArrayList<>();
        try (GroupStore steady = open("steady")) {
            for (int i = 0; i < log.size(); i++) {
                outcomes.add(steady.apply(1, i + 1, log.get(i)));
            }
            for (int i = 0; i < log.size(); i++) {
                try (GroupStore restarted = open("restarted")) {
                    assertThat(restarted.progress().getIndex()).isEqualTo(i);
                    assertThat((Object) restarted.apply(1, i + 1, log.get(i))).isEqualTo(outcomes.get(i));
                }
            }
            try (GroupStore restarted = open("restarted")) {
                assertThat(restarted.progress()).isEqualTo(steady.progress());
                assertThat(contents(restarted)).isEqualTo(contents(steady));
            }
        }
    }

    /** Each entry of the log puts another key. */
    @Test
    void aNodeThatWasKilledAtAnyMomentKnowsWhichEntriesItsTablesHave() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        StoreOptions options = StoreOptions.defaults().withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES);
        try (GroupStore store = GroupStore.open(directory, options.withDisk(disk))) {
            for (int i = 1; i <= 300; i++) {
                store.apply(1, i, entry(0, put(0, 0, "k" + i, "")));
            }
        }

        for (int moment = 0; moment <= disk.operationCount(); moment++) {
            SimulatedDisk left = disk.history().killedAfter(moment);
            try (GroupStore restarted = GroupStore.open(directory, options.withDisk(left))) {
                assertThat(contents(restarted))
                        .as("entries of the store that has the log up to %s", restarted.progress())
                        .hasSize((int) restarted.progress().getIndex());
            }
        }
    }

    @Test
    void theProgressNamesTheLastEntryWithItsTerm() throws IOException {
        try (GroupStore store = open("a")) {
            store.apply(1, 1, entry(0, put(0, 0, "a", "1")));
            store.apply(3, 2, entry(0, put(0, 0, "a", "2")));

            assertThat(store.progress().getTerm()).isEqualTo(3);
            assertThat(store.progress().getIndex()).isEqualTo(2);
        }
    }

    @Test
    void unknownLogContentIsNotSkipped() throws IOException {
        Write conditional = put(0, 0, "a", "1").toBuilder()
                .addConditions(Condition.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                .build();
        try (GroupStore store = open("a")) {
            assertThatThrownBy(() -> store.apply(1, 1, entry(0, conditional)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("use a newer one");
        }
    }

    /** Generates a log in which clients write, retry and go idle. */
    private static List<LogEntry> randomLog(Random random) {
        List<LogEntry> log = new ArrayList<>(List.of(newClient(0), newClient(0), newClient(0)));
        long clock = 0;
        for (int i = 0; i < 40; i++) {
            clock += random.nextInt(10) == 0 ? ELEVEN_MINUTES : random.nextInt(1_000);
            LogEntry.Builder entry = LogEntry.newBuilder().setClockMillis(clock);
            for (int write = random.nextInt(4); write >= 0; write--) {
                entry.addWrites(put(1 + random.nextInt(3), 1 + random.nextInt(30), "k" + random.nextInt(5), "v" + i));
            }
            log.add(entry.build());
        }
        return log;
    }

    private GroupStore open(String name) throws IOException {
        return GroupStore.open(directory.resolve(name), StoreOptions.defaults().withMemtableBytes(1 << 16));
    }

    private static LogEntry newClient(long clock) {
        return LogEntry.newBuilder().setClockMillis(clock).setNewClients(1).build();
    }

    private static LogEntry entry(long clock, Write... writes) {
        return LogEntry.newBuilder()
                .setClockMillis(clock)
                .addAllWrites(List.of(writes))
                .build();
    }

    private static Write put(long client, long number, String key, String value) {
        return Write.newBuilder()
                .setClient(client)
                .setNumber(number)
                .addChanges(Change.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value)))
                .build();
    }

    private static Map<String, String> contents(GroupStore store) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        try (Snapshot snapshot = store.snapshot();
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries.put(
                        ByteString.copyFrom(cursor.key()).toStringUtf8(),
                        ByteString.copyFrom(cursor.value()).toStringUtf8());
            }
        }
        return entries;
    }
}
