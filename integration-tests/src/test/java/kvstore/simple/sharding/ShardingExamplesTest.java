package kvstore.simple.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static kvstore.docs.WorkedExample.emptyStore;
import static kvstore.docs.WorkedExample.entries;
import static kvstore.docs.WorkedExample.invoke;
import static kvstore.docs.WorkedExample.resultOf;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.KeyValueStore;
import kvstore.docs.WorkedExample;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 5. It is outside the week's module, because a working copy has no chapters. */
class ShardingExamplesTest {
    /** The example shows the highest 16 bits of a hash. */
    private static final int HIDDEN_BITS = 48;

    /** A command that the router sent, and the servers of the saved ring at that moment. */
    private record Sent(Command command, int port, List<String> savedRing) {}

    private final Ring ring = new Ring(List.of(7541, 7542));
    private final Map<Integer, Handler> servers = new TreeMap<>();
    private final KeyValueStore members = emptyStore();
    private final List<Sent> sent = new ArrayList<>();
    private final Router router = new Router(members, ring.servers(), port -> command -> {
        sent.add(new Sent(command, port, keysOf(stored(new Commands(members)))));
        return server(port).handle(command);
    });

    ShardingExamplesTest() throws IOException {}

    @Test
    void keysHaveTheShownPointsAndOwners() throws IOException {
        WorkedExample example = WorkedExample.of("simple-ring");
        Ring larger = ring.with(7543);

        for (String name : List.of("peach", "fig", "lemon", "plum", "book:216")) {
            byte[] key = bytes(name);
            long hash = Ring.hash(key);
            example.hasRow(
                    name,
                    hash >> HIDDEN_BITS,
                    nextPoint(ring, hash),
                    ring.owner(key),
                    nextPoint(larger, hash),
                    larger.owner(key));
        }
    }

    @Test
    void commandsReachTheShownServers() throws IOException {
        WorkedExample example = WorkedExample.of("simple-router");
        for (String line : List.of("SET fig ripe", "SET lemon sour", "GET fig", "OWNER lemon", "FLUSHALL")) {
            String result = resultOf(router, line);
            example.hasRow(line, sent.isEmpty() ? "no server" : sent.remove(0).port(), result);
        }
    }

    @Test
    void pagesHaveTheShownKeys() throws Exception {
        WorkedExample example = WorkedExample.of("simple-scan");
        for (int i = 1000; i < 1150; i++) {
            server(7541).handle(Command.of("SET", "k" + Integer.toString(i).substring(1), "v"));
        }

        for (String from : List.of("k", "k099")) {
            Command request = Command.of("RANGE", from, Commands.MAX_RANGE_KEYS);
            List<byte[]> items =
                    server(7541).handle(request).as(Reply.Array.class).items();
            // No key follows "z", so the scan returns only the page that is fetched here.
            RemoteScan scan = new RemoteScan(server(7541), bytes("z"));
            byte[] next = (byte[]) invoke(scan, "fetch", (Object) bytes(from));
            List<String> page = keysOf(scan.toList());
            example.hasRow(
                    request,
                    text(items.get(0)) + " to " + text(items.get(items.size() - 2)),
                    page.get(0) + " to " + page.getLast(),
                    next == null ? null : text(next));
        }
    }

    @Test
    void scanSkipsTheStaleCopy() throws Exception {
        WorkedExample example = WorkedExample.of("simple-scan");
        store(7541, "fig=1, lemon=old, plum=2");
        store(7542, "lemon=new, peach=3");

        List<KeyValue> merged = ((EntryIterator) invoke(router, "scan", ring, Bytes.EMPTY)).toList();

        example.contains("The scan returns " + merged);
        for (int port : ring.servers()) {
            List<KeyValue> stored = stored(server(port));
            example.hasRow(
                    port, stored, stored.stream().filter(merged::contains).toList());
        }
    }

    @Test
    void joinSendsTheShownWrites() throws IOException {
        WorkedExample example = WorkedExample.of("simple-rebalance");
        store(7541, "fig=1, plum=2");
        store(7542, "lemon=3, peach=4");

        example.contains("and returns " + resultOf(router, "JOIN 7543"));

        assertThat(sent)
                .filteredOn(message -> !message.command().isRead())
                .hasSize(4)
                .allSatisfy(write -> example.hasRow(write.command(), write.port(), write.savedRing()));
    }

    private static String nextPoint(Ring ring, long hash) {
        NavigableMap<Long, String> names = new TreeMap<>();
        for (int server : ring.servers()) {
            for (int node = 0; node < Ring.VIRTUAL_NODES; node++) {
                names.put(Ring.hash(bytes(server + "#" + node)), server + "#" + node);
            }
        }
        Map.Entry<Long, String> point = hash > names.lastKey() ? names.firstEntry() : names.ceilingEntry(hash);
        return point.getValue() + " at " + (point.getKey() >> HIDDEN_BITS);
    }

    private Handler server(int port) throws IOException {
        if (!servers.containsKey(port)) {
            servers.put(port, new Commands(emptyStore()));
        }
        return servers.get(port);
    }

    private void store(int port, String contents) throws IOException {
        for (KeyValue entry : entries(contents)) {
            server(port).handle(Command.of("SET", entry.key(), requireNonNull(entry.value())));
        }
    }

    private static List<KeyValue> stored(Handler server) throws IOException {
        return new RemoteScan(server, Bytes.EMPTY).toList();
    }

    private static List<String> keysOf(List<KeyValue> entries) {
        return entries.stream().map(entry -> text(entry.key())).toList();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
