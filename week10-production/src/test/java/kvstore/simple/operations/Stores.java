package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.DATA;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** Fixtures for the tests of this package. */
final class Stores {
    static final String PASSWORD = "correct horse";

    /** Few, so that the tests are quick. */
    static final int ITERATIONS = 10;

    private Stores() {}

    static KeyValueStore open(SimulatedDisk disk) throws IOException {
        return new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(disk));
    }

    static Reply send(Handler handler, Object... words) throws IOException {
        return handler.handle(Command.of(words));
    }

    static Map<String, String> text(Map<byte[], byte[]> pairs) {
        Map<String, String> text = new TreeMap<>();
        pairs.forEach((key, value) -> text.put(new String(key, UTF_8), new String(value, UTF_8)));
        return text;
    }
}
