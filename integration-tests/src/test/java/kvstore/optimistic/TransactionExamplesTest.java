package kvstore.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static kvstore.docs.WorkedExample.entries;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the worked examples of chapters 11.1 to 11.3. */
class TransactionExamplesTest {
    private static final String ROOMS = "room:09=ann, room:15=bob";

    @Test
    void snapshotKeepsTheShownValue() throws IOException {
        WorkedExample example = WorkedExample.ofPage("docs/week11/01-anomalies.md");
        try (KeyValueStore store = storeWith("balance=100");
                Snapshot snapshot = store.snapshot()) {
            store.put(bytes("balance"), bytes("110"));
            example.hasRow("a put of 110", balance(store), balance(snapshot));

            store.delete(bytes("balance"));
            example.hasRow("a delete", balance(store), balance(snapshot));
        }
    }

    @Test
    void getsHaveTheShownResultsAndReadSet() throws IOException {
        WorkedExample example = WorkedExample.of("own-writes");
        try (KeyValueStore store = storeWith("a=1, b=2, c=3");
                OptimisticTransaction transaction = begin(store)) {
            transaction.put(bytes("a"), bytes("10"));
            transaction.delete(bytes("b"));

            for (String key : List.of("a", "b", "c", "d")) {
                byte[] value = transaction.get(bytes(key));
                example.hasRow(key, value == null ? null : text(value), keysRead(transaction));
            }
        }
    }

    @Test
    void changedKeysHaveTheShownConflicts() throws IOException {
        WorkedExample example = WorkedExample.of("validate-keys");
        try (KeyValueStore before = storeWith("a=1, b=2");
                KeyValueStore now = storeWith("a=1, b=5, c=3")) {
            for (List<String> keys : List.of(List.of("a", "d"), List.of("a", "b"), List.of("c"))) {
                String result = "valid";
                try {
                    new Validator(before, now)
                            .checkKeys(keys.stream().map(key -> bytes(key)).toList());
                } catch (ConflictException e) {
                    result = "conflict on " + String.valueOf(e.getMessage()).split("\"", -1)[1];
                }
                example.hasRow(keys, result);
            }
        }
    }

    @Test
    void scansHaveTheShownResultsAndReadSet() throws IOException {
        WorkedExample example = WorkedExample.of("scan");
        try (KeyValueStore store = storeWith(ROOMS);
                OptimisticTransaction transaction = begin(store)) {
            transaction.put(bytes("room:12"), bytes("kim"));
            transaction.put(bytes("seat:1"), bytes("kim"));
            transaction.delete(bytes("room:15"));

            for (String prefix : List.of("room:", "desk:")) {
                List<String> found = new ArrayList<>();
                try (Cursor cursor = transaction.scan(KeyRange.prefix(bytes(prefix)))) {
                    while (cursor.next()) {
                        found.add(text(cursor.key()) + "=" + text(cursor.value()));
                    }
                }
                example.hasRow(prefix, found, keysRead(transaction), transaction.rangesRead.size());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ROOMS + ", seat:1=eve",
                "room:09=ann, room:12=eve, room:15=bob",
                ROOMS + ", room:20=eve",
                "room:09=ann"
            })
    void changedRangeHasTheShownResult(String contents) throws IOException {
        String result = "valid";
        try (KeyValueStore before = storeWith(ROOMS);
                Snapshot snapshot = before.snapshot();
                KeyValueStore now = storeWith(contents)) {
            new Validator(snapshot, now).checkRanges(List.of(KeyRange.prefix(bytes("room:"))));
        } catch (ConflictException e) {
            result = "conflict";
        }

        WorkedExample.of("validate-ranges").hasRow(contents, result);
    }

    private static KeyValueStore storeWith(String contents) throws IOException {
        KeyValueStore store =
                StorageEngine.named("map").open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk()));
        for (KeyValue entry : entries(contents)) {
            store.put(entry.key(), requireNonNull(entry.value()));
        }
        return store;
    }

    private static OptimisticTransaction begin(KeyValueStore store) throws IOException {
        return new OptimisticTransaction(store, Isolation.SERIALIZABLE, new Object());
    }

    private static String balance(Reader reader) throws IOException {
        byte[] value = reader.get(bytes("balance"));
        return value == null ? "absent" : text(value);
    }

    private static List<String> keysRead(OptimisticTransaction transaction) {
        return transaction.keysRead.stream().map(TransactionExamplesTest::text).toList();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
