package kvstore.raft.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.raft.Command;
import kvstore.raft.Effect.Save;
import kvstore.raft.Entry;
import kvstore.raft.Members;
import kvstore.raft.Request;
import kvstore.raft.Snapshot;
import kvstore.raft.Stored;
import kvstore.simple.map.SimpleMapEngine;
import org.junit.jupiter.api.Test;

class LogStoreTest {
    private static final List<String> MEMBERS = List.of("n1", "n2");
    private static final Entry COMMAND = new Entry(2, 1, new Command(new Request("c1", 7), new byte[] {1, 2}), null);
    private static final Entry JOINT = new Entry(3, 2, null, new Members(MEMBERS, List.of("n3")));

    private final SimulatedDisk disk = new SimulatedDisk();

    private LogStore open() throws IOException {
        return open(disk);
    }

    private static LogStore open(SimulatedDisk disk) throws IOException {
        KeyValueStore store = new SimpleMapEngine()
                .open(Path.of("/log"), StoreOptions.defaults().withDisk(disk));
        return new LogStore(store, MEMBERS);
    }

    @Test
    void newStoreBeginsACluster() throws IOException {
        Stored stored = open().load();

        assertThat(stored.term()).isZero();
        assertThat(stored.vote()).isNull();
        assertThat(stored.snapshot().members()).isEqualTo(Members.of(MEMBERS));
        assertThat(stored.entries()).isEmpty();
    }

    @Test
    void savedStateIsLoaded() throws IOException {
        LogStore log = open();
        log.load();

        log.save(new Save(2, "n2", 1, List.of(new Entry(1, 1, null, null), COMMAND, JOINT), null));

        Stored stored = log.load();
        assertThat(stored.term()).isEqualTo(2);
        assertThat(stored.vote()).isEqualTo("n2");
        assertThat(stored.entries()).containsExactly(new Entry(1, 1, null, null), COMMAND, JOINT);
    }

    @Test
    void entriesReplaceAllFromTheirFirstOn() throws IOException {
        LogStore log = open();
        log.load();
        log.save(new Save(2, "n2", 1, List.of(new Entry(1, 1, null, null), COMMAND, JOINT), null));

        log.save(new Save(3, null, 2, List.of(new Entry(2, 3, null, null)), null));

        assertThat(log.load().entries()).containsExactly(new Entry(1, 1, null, null), new Entry(2, 3, null, null));
        assertThat(log.load().vote()).isNull();
    }

    @Test
    void snapshotReplacesTheEntriesUpToItsIndex() throws IOException {
        LogStore log = open();
        log.load();
        log.save(new Save(2, "n2", 1, List.of(new Entry(1, 1, null, null), COMMAND, JOINT), null));

        log.save(new Save(2, "n2", 4, List.of(), new Snapshot(2, 1, Members.of(MEMBERS), new byte[] {5})));

        Stored stored = log.load();
        assertThat(stored.entries()).containsExactly(JOINT);
        assertThat(stored.snapshot().index()).isEqualTo(2);
        assertThat(stored.snapshot().state()).containsExactly(5);
    }

    @Test
    void logIsTruncatedAndCompactedAfterARestart() throws IOException {
        try (KeyValueStore store = new SimpleMapEngine()
                .open(Path.of("/log"), StoreOptions.defaults().withDisk(disk))) {
            LogStore before = new LogStore(store, MEMBERS);
            before.load();
            before.save(new Save(
                    2, "n2", 2, List.of(COMMAND, JOINT), new Snapshot(1, 1, Members.of(MEMBERS), new byte[0])));
        }
        LogStore log = open();
        log.load();

        log.save(new Save(3, null, 3, List.of(), new Snapshot(2, 1, Members.of(MEMBERS), new byte[0])));

        assertThat(log.load().entries()).isEmpty();
    }

    @Test
    void powerLossLeavesEachSaveWholeOrNotAtAll() throws IOException {
        LogStore log = open();
        List<String> states = new ArrayList<>(List.of(describe(log.load())));
        List<Integer> durableFrom = new ArrayList<>(List.of(disk.operationCount()));
        for (Save save : List.of(
                new Save(2, "n2", 1, List.of(new Entry(1, 1, null, null), COMMAND, JOINT), null),
                new Save(3, null, 2, List.of(new Entry(2, 3, null, null)), null),
                new Save(3, "n1", 3, List.of(), new Snapshot(1, 1, Members.of(MEMBERS), new byte[] {5})))) {
            log.save(save);
            states.add(describe(log.load()));
            durableFrom.add(disk.operationCount());
        }

        for (int count = durableFrom.get(0); count <= disk.operationCount(); count++) {
            int saved = 0;
            while (saved + 1 < states.size() && durableFrom.get(saved + 1) <= count) {
                saved++;
            }
            for (CrashState crash : disk.history().statesAfter(count, 1)) {
                String left = describe(open(crash.disk()).load());
                assertThat(left).as("%s", crash).isIn(states.subList(saved, Math.min(saved + 2, states.size())));
            }
        }
    }

    private static String describe(Stored stored) {
        return stored.term() + " " + stored.vote() + " " + stored.snapshot().index() + " "
                + stored.entries().stream()
                        .map(entry -> entry.index() + ":" + entry.term())
                        .toList();
    }
}
