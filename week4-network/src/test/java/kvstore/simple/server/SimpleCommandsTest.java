package kvstore.simple.server;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import org.junit.jupiter.api.Test;

class SimpleCommandsTest {
    private final KeyValueStore store;
    private final Commands commands;

    SimpleCommandsTest() throws IOException {
        store = newStore();
        commands = new Commands(store);
    }

    static KeyValueStore newStore() throws IOException {
        return new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }

    @Test
    void getReturnsWhatSetStored() throws IOException {
        assertThat(run("set", "fruit", "fig")).isEqualTo(Reply.ok());
        assertThat(run("GET", "fruit")).isEqualTo(new Reply.Bulk(bytes("fig")));
    }

    @Test
    void deleteReportsWhetherTheKeyExisted() throws IOException {
        run("SET", "fruit", "");

        assertThat(run("DEL", "fruit")).isEqualTo(new Reply.Int(1));
        assertThat(run("DEL", "fruit")).isEqualTo(new Reply.Int(0));
        assertThat(run("GET", "fruit")).isEqualTo(Reply.nil());
    }

    @Test
    void incrementCountsFromZero() throws IOException {
        assertThat(run("INCR", "n")).isEqualTo(new Reply.Int(1));
        assertThat(run("INCR", "n")).isEqualTo(new Reply.Int(2));
        assertThat(store.get(bytes("n"))).isEqualTo(bytes("2"));
    }

    @Test
    void incrementUsesAll64Bits() throws IOException {
        for (long value : new long[] {Integer.MAX_VALUE, Long.MAX_VALUE - 1, Long.MIN_VALUE}) {
            run("SET", "n", value);

            assertThat(run("INCR", "n")).isEqualTo(new Reply.Int(value + 1));
            assertThat(store.get(bytes("n"))).isEqualTo(bytes(Long.toString(value + 1)));
        }
    }

    @Test
    void invalidIncrementChangesNothing() throws IOException {
        for (String value : List.of("fig", "", Long.toString(Long.MAX_VALUE))) {
            run("SET", "n", value);

            assertThatThrownBy(() -> run("INCR", "n")).isInstanceOf(IllegalArgumentException.class);
            assertThat(store.get(bytes("n"))).isEqualTo(bytes(value));
        }
    }

    @Test
    void rangeReturnsALimitedNumberOfClientKeysWithTheirValues() throws IOException {
        store.put(bytes("\0reserved"), bytes("hidden"));
        for (String key : List.of("c", "a", "b")) {
            run("SET", key, key + key);
        }

        assertThat(run("RANGE", "", 2))
                .isEqualTo(new Reply.Array(Command.of("a", "aa", "b", "bb").words()));
        assertThat(run("RANGE", "c", 2))
                .isEqualTo(new Reply.Array(Command.of("c", "cc").words()));
        assertThat(run("DBSIZE")).isEqualTo(new Reply.Int(3));
    }

    @Test
    void rangeClosesItsCursor() throws IOException {
        List<Cursor> opened = new ArrayList<>();
        KeyValueStore observed = new ForwardingStore(store) {
            @Override
            public Cursor scan(KeyRange range) throws IOException {
                Cursor cursor = super.scan(range);
                opened.add(cursor);
                return cursor;
            }
        };

        new Commands(observed).handle(Command.of("RANGE", "", 1));

        assertThatThrownBy(opened.get(0)::next, "use of a closed cursor").hasMessageContaining("closed");
    }

    @Test
    void invalidCommandsAreRejected() {
        for (String line :
                List.of("FLY", "GET", "DEL ", "SET a", "SET a b EX 1", "DEL a b", "SET \0a b", "RANGE a 101")) {
            assertThatThrownBy(() -> run((Object[]) line.split(" ", -1)), "%s", line)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** {@code kv --connect} reads such a key to detect a sharded store. */
    @Test
    void reservedKeyReadsAsAbsent() throws IOException {
        store.put(bytes("\0reserved"), bytes("hidden"));

        assertThat(run("GET", "\0reserved")).isEqualTo(Reply.nil());
    }

    private Reply run(Object... words) throws IOException {
        return commands.handle(Command.of(words));
    }
}
