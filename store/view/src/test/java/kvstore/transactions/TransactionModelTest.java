package kvstore.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random transactions against a sorted map. A plain write intervenes before some commits. If the transaction commits,
 * running it serially after that write must give the same reads and the same final contents.
 */
class TransactionModelTest {
    /** Includes keys that are prefixes and immediate successors of others, and the smallest key. */
    private static final List<byte[]> KEYS = Arrays.stream("00 0000 01 0100 0101 02 7f 80 ff ff00".split(" ", -1))
            .map(HexFormat.of()::parseHex)
            .toList();

    private final SplittableRandom random = new SplittableRandom(Setting.seed());
    private int values;

    /** A call of the transaction, with the result that it returned. */
    private record Step(String name, Function<NavigableMap<byte[], String>, String> onModel, String result) {}

    @ParameterizedTest
    @ValueSource(strings = {"map", "leveled"})
    void committedTransactionsEqualTheirSerialExecution(String engine) throws IOException {
        NavigableMap<byte[], String> model = new TreeMap<>(Arrays::compareUnsigned);
        int conflicts = 0;
        int rounds = Sample.of(1_000, 30_000);
        try (KeyValueStore store = StorageEngine.named(engine)
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()))) {
            for (int round = 0; round < rounds; round++) {
                conflicts += runOne(store, model) ? 0 : 1;

                try (Cursor all = store.scan(KeyRange.all())) {
                    assertThat(take(all, KEYS.size() + 1))
                            .as("contents after round %d", round)
                            .isEqualTo(take(model, KeyRange.all(), KEYS.size() + 1));
                }
            }
        }
        assertThat(conflicts).isBetween(rounds / 50, rounds / 3);
    }

    /** Returns whether the transaction committed. */
    private boolean runOne(KeyValueStore store, NavigableMap<byte[], String> model) throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        List<Step> steps = new ArrayList<>();
        for (int i = random.nextInt(8); i > 0; i--) {
            addStep(transaction, steps);
        }
        steps.add(put(transaction));
        replay(steps, new TreeMap<>(model));
        boolean disturbed = random.nextBoolean();
        if (disturbed) {
            disturb(store, model);
        }

        Throwable failure = catchThrowable(transaction::commit);

        if (failure == null) {
            replay(steps, model);
        } else {
            assertThat(failure).isInstanceOf(ConflictException.class);
            assertThat(disturbed).as("a conflict needs a concurrent write").isTrue();
        }
        return failure == null;
    }

    private void disturb(KeyValueStore store, NavigableMap<byte[], String> model) throws IOException {
        byte[] key = anyKey();
        if (random.nextBoolean()) {
            store.delete(key);
            model.remove(key);
        } else {
            byte[] value = newValue();
            store.put(key, value);
            model.put(key, hex(value));
        }
    }

    private static void replay(List<Step> steps, NavigableMap<byte[], String> model) {
        for (Step step : steps) {
            assertThat(step.result())
                    .as(() -> step.name() + " in "
                            + steps.stream().map(Step::name).toList())
                    .isEqualTo(step.onModel().apply(model));
        }
    }

    private void addStep(StoreTransaction transaction, List<Step> steps) throws IOException {
        byte[] key = anyKey();
        switch (random.nextInt(6)) {
            case 0 -> steps.add(new Step("get " + hex(key), model -> "" + model.get(key), hex(transaction.get(key))));
            case 1, 2 -> steps.add(put(transaction));
            case 3 -> {
                KeyRange range = random.nextBoolean() ? anyRange() : KeyRange.only(key);
                transaction.deleteRange(range);
                steps.add(write("delete " + range, model -> model.keySet().removeIf(range::contains)));
            }
            case 4 -> {
                transaction.delete(key);
                steps.add(write("delete " + hex(key), model -> model.remove(key) != null));
            }
            default -> scan(transaction, steps);
        }
    }

    private Step put(StoreTransaction transaction) throws IOException {
        byte[] key = anyKey();
        byte[] value = newValue();
        transaction.put(key, value);
        return write("put " + hex(key), model -> model.put(key, hex(value)) != null);
    }

    private static Step write(String name, Function<NavigableMap<byte[], String>, Boolean> change) {
        return new Step(name, change.andThen(changed -> ""), "");
    }

    /** Opens a cursor, perhaps runs another step that the cursor must not see, and reads some of the entries. */
    private void scan(StoreTransaction transaction, List<Step> steps) throws IOException {
        KeyRange range = anyRange();
        boolean reverse = random.nextBoolean();
        int limit = random.nextInt(6);
        int position = steps.size();
        try (Cursor cursor = reverse ? transaction.scanReverse(range) : transaction.scan(range)) {
            if (random.nextBoolean()) {
                addStep(transaction, steps);
            }
            steps.add(
                    position,
                    new Step(
                            (reverse ? "reverse scan " : "scan ") + range + " limit " + limit,
                            model -> take(reverse ? model.descendingMap() : model, range, limit),
                            take(cursor, limit)));
        }
    }

    private static String take(Cursor cursor, int limit) throws IOException {
        List<String> entries = new ArrayList<>();
        while (entries.size() < limit && cursor.next()) {
            entries.add(hex(cursor.key()) + "=" + hex(cursor.value()));
        }
        return entries.toString();
    }

    private static String take(NavigableMap<byte[], String> model, KeyRange range, int limit) {
        return model.entrySet().stream()
                .filter(entry -> range.contains(entry.getKey()))
                .limit(limit)
                .map(entry -> hex(entry.getKey()) + "=" + entry.getValue())
                .toList()
                .toString();
    }

    private byte[] anyKey() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    private KeyRange anyRange() {
        int from = random.nextInt(-1, KEYS.size());
        int to = random.nextInt(Math.max(0, from), KEYS.size() + 1);
        return KeyRange.of(from < 0 ? null : KEYS.get(from), to == KEYS.size() ? null : KEYS.get(to));
    }

    private byte[] newValue() {
        return HexFormat.of().parseHex(HexFormat.of().toHexDigits(values++));
    }

    private static String hex(byte @Nullable [] bytes) {
        return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
    }
}
