package kvstore.simple.replication;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleLogTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final KeyValueStore store = TestReplicas.open(disk);
    private final ReplicaLog log = new ReplicaLog(store, ReplicaLog.NO_STANDBY);

    SimpleLogTest() throws IOException {}

    @Test
    void changesAreReadBackByNumber() throws IOException {
        List<KeyValue> changes = List.of(put("a", "1"), put("a", ""), tombstone("a"), put("b", "2"));
        assertThat(log.position()).isZero();

        for (KeyValue change : changes) {
            log.append(change.key(), change.value());
        }

        assertThat(log.position()).isEqualTo(4);
        assertThat(List.of(log.read(1), log.read(2), log.read(3), log.read(4))).isEqualTo(changes);
    }

    @Test
    void clientsSeeTheDataButNotTheLog() throws IOException {
        log.append(bytes("a"), bytes("1"));
        log.append(bytes("b"), bytes("2"));
        log.append(bytes("a"), null);

        assertThat(new Commands(store).handle(Command.of("RANGE", "", 9)))
                .isEqualTo(new Reply.Array(List.of(bytes("b"), bytes("2"))));
    }

    @Test
    void powerCutNeverSeparatesTheDataFromTheLog() throws IOException {
        log.append(bytes("n"), bytes("1"));
        int start = disk.operationCount();
        log.append(bytes("n"), bytes("2"));

        for (int cut = start; cut <= disk.operationCount(); cut++) {
            for (CrashState state : disk.history().statesAfter(cut, 2)) {
                KeyValueStore data = TestReplicas.open(state.disk());
                ReplicaLog recovered = new ReplicaLog(data, ReplicaLog.NO_STANDBY);
                String position = Long.toString(recovered.position());
                assertThat(data.get(bytes("n")))
                        .as("data at position %s", position)
                        .isEqualTo(bytes(position));
                assertThat(recovered.read(recovered.position())).isEqualTo(put("n", position));
            }
        }
    }
}
