package kvstore.simple.replication;

import static java.util.Objects.requireNonNull;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Resp;

/** Replicas on simulated disks, connected in memory. {@link #A} starts as the primary of {@link #B}. */
final class TestReplicas {
    static final int A = 7640;
    static final int B = 7641;
    static final int C = 7642;

    Predicate<Command> losesRequest = command -> false;
    Predicate<Command> losesReply = command -> false;

    /** The number of commands that replicas have sent. */
    int calls;

    private final Map<Integer, SimulatedDisk> disks = new HashMap<>();
    private final Map<Integer, Replica> replicas = new HashMap<>();

    TestReplicas() throws IOException {
        for (int port : List.of(A, B, C)) {
            start(port, new SimulatedDisk());
        }
    }

    static KeyValueStore open(SimulatedDisk disk) throws IOException {
        return new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(disk));
    }

    static Reply value(String text) {
        return new Reply.Bulk(bytes(text));
    }

    void start(int port, SimulatedDisk disk) throws IOException {
        disks.put(port, disk);
        replicas.put(port, new Replica(open(disk), port == A ? B : ReplicaLog.NO_STANDBY, this::client));
    }

    void restart(int port) throws IOException {
        start(port, requireNonNull(disks.get(port)).killed());
    }

    Reply run(int port, Object... words) throws IOException {
        return requireNonNull(replicas.get(port)).handle(Command.of(words));
    }

    String role(int port) throws IOException {
        return run(port, "ROLE").as(Reply.Status.class).text();
    }

    void tick(int port) throws IOException {
        requireNonNull(replicas.get(port)).tick();
    }

    private Handler client(int port) {
        return command -> {
            assertThat(++calls)
                    .as("commands sent; more indicate an endless loop")
                    .isLessThan(10_000);
            if (losesRequest.test(command)) {
                throw new IOException("lost request");
            }
            Reply reply = run(port, command.words().toArray());
            if (losesReply.test(command)) {
                throw new IOException("lost reply");
            }
            return decoded(reply);
        };
    }

    /** Passes a reply through the codec, so that it shares no object with its sender, as between processes. */
    private static Reply decoded(Reply reply) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Resp.writeReply(bytes, reply);
        return Resp.readReply(new ByteArrayInputStream(bytes.toByteArray()));
    }
}
