package kvstore.simple.sharding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.codec.Printable;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Resp;

/** A router and its servers in memory, with a model of their contents. Servers A and B form the initial ring. */
final class TestShards {
    // Realistic ports: Java shares boxed integers up to 127, which would hide a comparison by ==.
    static final int A = 7541;
    static final int B = 7542;
    static final int C = 7543;
    static final int D = 7544;

    final NavigableMap<byte[], byte[]> model = new TreeMap<>(Bytes::compare);
    final SimulatedDisk routerDisk = new SimulatedDisk();

    /** The number of commands that the router has sent. */
    int calls;

    /** The number of the command that gets a failure reply, or 0 for none. */
    int failingCall;

    private final Map<Integer, Handler> servers = new HashMap<>();
    private final KeyValueStore members = open(routerDisk);
    private Router router = new Router(members, List.of(A, B), this::client);

    TestShards() throws IOException {}

    void restartRouter() throws IOException {
        router = new Router(members, List.of(A, B), this::client);
    }

    Reply run(Object... words) throws IOException {
        return router.handle(Command.of(words));
    }

    /** Sends a command directly to a server. */
    Reply runOn(int port, Object... words) throws IOException {
        if (!servers.containsKey(port)) {
            servers.put(port, new Commands(open(new SimulatedDisk())));
        }
        return servers.get(port).handle(Command.of(words));
    }

    long sizeOf(int port) throws IOException {
        return runOn(port, "DBSIZE").as(Reply.Int.class).value();
    }

    void set(byte[] key, byte[] value) throws IOException {
        assertThat(run("SET", key, value)).isEqualTo(Reply.ok());
        model.put(key, value);
    }

    TestShards fill(int keys) throws IOException {
        for (int i = 0; i < keys; i++) {
            set(key(i), bytes("value" + i));
        }
        return this;
    }

    /** Every third key starts with a byte above 0x7F. */
    static byte[] key(int number) {
        return ((number % 3 == 0 ? "\377" : "key") + number).getBytes(ISO_8859_1);
    }

    void assertRange(byte[] from, int limit) throws IOException {
        List<Reply.Bulk> expected = model.tailMap(from).entrySet().stream()
                .limit(limit)
                .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                .map(Reply.Bulk::new)
                .toList();
        assertThat(run("RANGE", from, limit).as(Reply.Array.class).items())
                .map(Reply.Bulk::new)
                .containsExactlyElementsOf(expected);
    }

    void assertMatchesModel() throws IOException {
        for (Map.Entry<byte[], byte[]> entry : model.entrySet()) {
            assertThat(run("GET", entry.getKey()))
                    .as("GET %s", Printable.of(entry.getKey()))
                    .isEqualTo(new Reply.Bulk(entry.getValue()));
        }
        assertThat(run("DBSIZE")).as("DBSIZE").isEqualTo(new Reply.Int(model.size()));
        assertRange(Bytes.EMPTY, Commands.MAX_RANGE_KEYS);
    }

    private Handler client(int port) {
        return command -> {
            assertThat(++calls)
                    .as("commands sent; more indicate an endless loop")
                    .isLessThan(50_000);
            return calls == failingCall
                    ? new Reply.Failure("ERR injected")
                    : decoded(runOn(port, command.words().toArray()));
        };
    }

    private static KeyValueStore open(SimulatedDisk disk) throws IOException {
        return new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(disk));
    }

    /** Passes a reply through the codec, so that it shares no object with its sender, as between processes. */
    private static Reply decoded(Reply reply) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Resp.writeReply(bytes, reply);
        return Resp.readReply(new ByteArrayInputStream(bytes.toByteArray()));
    }
}
