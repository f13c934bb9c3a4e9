package kvstore.simple.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.Durability;
import kvstore.codec.Printable;
import kvstore.io.Disk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.adapter.StoreFactory;

/** Runs random batches against an engine and a {@link TreeMap}. Throws an {@link AssertionError} if they differ. */
public final class ModelCheck {
    private static final long MEMTABLE_BYTES = 4 << 10;

    private final StoreFactory engine;
    private final List<byte[]> keys;
    private final Random random;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final NavigableMap<byte[], KeyValue> model = new TreeMap<>(Bytes::compare);

    /** An instance runs one check. */
    public ModelCheck(StoreFactory engine, List<byte[]> keys, long seed) {
        this.engine = engine;
        this.keys = keys;
        this.random = new Random(seed);
    }

    /** Compares a get and a scan after each batch, and reopens the store several times. */
    public void checkReads() throws IOException {
        for (int life = 0; life < 6; life++) {
            try (ManagedStore store = open(disk, Durability.OS)) {
                requireEqual(
                        "scan after reopening",
                        List.copyOf(model.values()),
                        store.scan(Bytes.EMPTY).toList());
                for (int i = 0; i < 60; i++) {
                    store.write(randomBatch());
                    byte[] key = randomKey();
                    requireEqual(
                            "get",
                            List.of(model.getOrDefault(key, new KeyValue(key, null))),
                            List.of(new KeyValue(key, store.get(key))));
                    requireEqual(
                            "scan from " + Printable.of(key),
                            List.copyOf(model.tailMap(key).values()),
                            store.scan(key).toList());
                }
            }
            requireNoOpenFiles(disk);
        }
    }

    /** Cuts the power after each disk operation. A prefix of the batches must survive, including all durable ones. */
    public void checkPowerCuts(Durability durability) throws IOException {
        List<List<KeyValue>> afterBatch = new ArrayList<>(List.of(List.of()));
        NavigableMap<Integer, Integer> durableBatchesAt = new TreeMap<>(Map.of(0, 0));
        for (int life = 0; life < 2; life++) {
            try (ManagedStore store = open(disk, durability)) {
                for (int i = 1; i <= 8; i++) {
                    store.write(randomBatch());
                    afterBatch.add(List.copyOf(model.values()));
                    if (durability == Durability.SYNC) {
                        durableBatchesAt.put(disk.operationCount(), afterBatch.size() - 1);
                    }
                    if (i % 3 == 0) {
                        store.flush();
                        durableBatchesAt.put(disk.operationCount(), afterBatch.size() - 1);
                    }
                }
            }
            requireNoOpenFiles(disk);
            durableBatchesAt.put(disk.operationCount(), afterBatch.size() - 1);
        }
        DiskHistory history = disk.history();
        int durable = 0;
        for (int cut = 0; cut <= disk.operationCount(); cut++) {
            durable = durableBatchesAt.getOrDefault(cut, durable);
            for (CrashState state : history.statesAfter(cut, 1)) {
                SimulatedDisk crashed = state.disk();
                try (ManagedStore store = open(crashed, durability)) {
                    int survived =
                            afterBatch.lastIndexOf(store.scan(Bytes.EMPTY).toList());
                    if (survived < durable) {
                        String found = survived < 0 ? "no prefix of the" : survived + " of " + durable + " durable";
                        throw new AssertionError("the store has " + found + " batches: " + state.describe());
                    }
                } catch (IOException e) {
                    throw new AssertionError("recovery failed with " + e + ": " + state.describe(), e);
                }
                requireNoOpenFiles(crashed);
            }
        }
    }

    private ManagedStore open(Disk on, Durability durability) throws IOException {
        return ManagedStore.open(engine, Fixtures.DATA, on, MEMTABLE_BYTES, durability);
    }

    /** Also applies the batch to the model. Each batch overwrites the same key, which exposes stale replays. */
    private List<KeyValue> randomBatch() {
        List<KeyValue> batch = new ArrayList<>(); // of copies, which exposes a comparison of arrays by identity
        for (byte[] key : List.of(keys.get(0), randomKey(), randomKey())) {
            if (random.nextInt(4) == 0) {
                batch.add(new KeyValue(key.clone(), null));
                model.remove(key);
            } else {
                byte[] value = new byte[random.nextInt(8) == 0 ? 0 : random.nextInt(1200)];
                random.nextBytes(value);
                batch.add(new KeyValue(key.clone(), value.clone()));
                model.put(key, new KeyValue(key, value));
            }
        }
        return batch;
    }

    private byte[] randomKey() {
        return keys.get(random.nextInt(keys.size()));
    }

    private static void requireNoOpenFiles(SimulatedDisk disk) {
        if (disk.openFiles() > 0) {
            throw new AssertionError("files left open after the store was closed: " + disk.openFiles()
                    + ". Open each file once, and close it before you delete or replace it.");
        }
    }

    private static void requireEqual(String read, List<KeyValue> expected, List<KeyValue> actual) {
        int at = Arrays.mismatch(expected.toArray(), actual.toArray());
        if (at >= 0) {
            throw new AssertionError(read + ": expected " + (at < expected.size() ? expected.get(at) : "the end")
                    + ", but was " + (at < actual.size() ? actual.get(at) : "the end"));
        }
    }
}
