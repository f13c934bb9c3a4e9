package kvstore.simple.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static kvstore.docs.WorkedExample.command;
import static kvstore.docs.WorkedExample.emptyStore;
import static kvstore.docs.WorkedExample.entries;
import static kvstore.docs.WorkedExample.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.docs.WorkedExample;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 6. It is outside the week's module, because a working copy has no chapters. */
class ReplicationExamplesTest {
    private static final int A = 7640;
    private static final int B = 7641;
    private static final int C = 7642;

    /** A message between replicas, with the change that it appended to the receiver's log. */
    private record Exchange(Command message, String appended, String reply) {}

    private final Map<Integer, KeyValueStore> stores = new HashMap<>();
    private final Map<Integer, Replica> replicas = new HashMap<>();
    private final List<Exchange> exchanges = new ArrayList<>();
    private boolean standbyIsDown;

    ReplicationExamplesTest() throws IOException {
        for (int port : List.of(A, B, C)) {
            KeyValueStore store = emptyStore();
            stores.put(port, store);
            replicas.put(port, new Replica(store, port == A ? B : ReplicaLog.NO_STANDBY, this::client));
        }
    }

    @Test
    void appendsWriteTheShownKeys() throws IOException {
        WorkedExample example = WorkedExample.of("simple-log");
        ReplicaLog log = log(A);

        for (KeyValue change : entries("fig=1, plum=1, fig deleted")) {
            List<String> before = reservedEntries();
            log.append(change.key(), change.value());
            List<String> written = reservedEntries();
            written.removeAll(before);
            KeyValue data =
                    new KeyValue(change.key(), requireNonNull(stores.get(A)).get(change.key()));
            String arguments = change.toString().replace("=", ", ").replace(" deleted", ", null");
            example.hasRow("append(" + arguments + ")", data, String.join(", ", written));
        }
        example.contains(
                "position() is " + log.position() + ", read(1) is " + log.read(1) + ", and read(3) is " + log.read(3));
    }

    @Test
    void standbyAnswersTheShownMessages() throws IOException {
        WorkedExample example = WorkedExample.of("simple-ship");
        run(A, "SET fig 1", "SET plum 1", "ACKS 0", "DEL fig", "SET plum 2");
        exchanges.clear();

        replica(A).tick();
        client(B).handle(command("REPLICATE 1 2 plum 1"));
        client(B).handle(command("REPLICATE 1 6 pear 1"));

        assertThat(exchanges)
                .hasSize(5)
                .allSatisfy(sent -> example.hasRow(sent.message(), sent.appended(), sent.reply()));
    }

    @Test
    void commandsWaitForTheStandbyAsShown() throws IOException {
        WorkedExample example = WorkedExample.of("simple-acks");

        assertPositions(example, "SET fruit pear", resultOf(replica(A), "SET fruit pear"));
        standbyIsDown = true;
        assertThatThrownBy(() -> run(A, "SET fruit plum"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("in doubt");
        assertPositions(example, "SET fruit plum", "IOException, in doubt");
        assertPositions(example, "GET fruit", resultOf(replica(A), "GET fruit"));
        standbyIsDown = false;
        assertPositions(example, "GET fruit", resultOf(replica(A), "GET fruit"));
    }

    @Test
    void failoverLeavesTheShownRoles() throws IOException {
        WorkedExample example = WorkedExample.of("simple-epochs");

        run(A, "SET fig 1", "SET plum 1");
        assertRoles(example, "to a: SET plum 1");
        run(B, "PROMOTE 7642");
        assertRoles(example, "to b: PROMOTE 7642");
        assertThatThrownBy(() -> run(A, "SET fig 7")).hasMessageContaining("fenced");
        assertRoles(example, "to a: SET fig 7");
    }

    private void assertPositions(WorkedExample example, String line, String result) throws IOException {
        example.hasRow(line, standbyIsDown ? "down" : "up", result, log(A).position(), log(B).position());
    }

    private void assertRoles(WorkedExample example, String after) throws IOException {
        Exchange last = exchanges.getLast();
        example.hasRow(after, last.message(), last.reply(), role(A), role(B), role(C));
    }

    private String role(int port) throws IOException {
        ReplicaLog.State state = log(port).state();
        return state.role() + " " + state.epoch();
    }

    private Handler client(int port) {
        return message -> {
            if (standbyIsDown) {
                throw new IOException("the standby is down");
            }
            ReplicaLog log = log(port);
            long before = log.position();
            Reply reply = replica(port).handle(message);
            String appended = log.position() == before
                    ? "nothing"
                    : log.read(log.position()).toString();
            exchanges.add(new Exchange(message, appended, WorkedExample.shown(reply)));
            return reply;
        };
    }

    /** Returns the primary's reserved keys, without their zero byte, and their values. */
    private List<String> reservedEntries() throws IOException {
        List<String> found = new ArrayList<>();
        try (Cursor cursor = requireNonNull(stores.get(A)).scan(KeyRange.of(null, new byte[] {1}))) {
            while (cursor.next()) {
                byte[] name = Arrays.copyOfRange(cursor.key(), 1, cursor.key().length);
                found.add(new String(name, UTF_8) + "=" + new String(cursor.value(), UTF_8));
            }
        }
        return found;
    }

    private void run(int port, String... lines) throws IOException {
        for (String line : lines) {
            replica(port).handle(command(line));
        }
    }

    private Replica replica(int port) {
        return requireNonNull(replicas.get(port));
    }

    private ReplicaLog log(int port) throws IOException {
        return new ReplicaLog(requireNonNull(stores.get(port)), ReplicaLog.NO_STANDBY);
    }
}
