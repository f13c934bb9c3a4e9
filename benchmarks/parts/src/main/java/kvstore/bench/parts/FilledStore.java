package kvstore.bench.parts;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.base.FileTree;
import kvstore.bench.process.IdleWait;
import kvstore.bench.workload.Keys;
import kvstore.explain.Trace;

/** A store in a temporary directory that is deleted on close. */
final class FilledStore implements Closeable {
    private static final byte[] VALUE = new byte[100];

    private final Path directory;
    private final KeyValueStore store;

    private FilledStore(Path directory, KeyValueStore store) {
        this.directory = directory;
        this.store = store;
    }

    /** Creates an empty store whose writes are not fsynced. */
    static FilledStore empty(String engine, int memtableBytes) throws IOException {
        Path directory =
                Files.createTempDirectory(Path.of(System.getProperty("kvstore.bench.directory", ".")), "store-");
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.OS).withMemtableBytes(memtableBytes);
        return new FilledStore(directory, StorageEngine.named(engine).open(directory, options));
    }

    /**
     * Writes the keys and waits for the store to become idle. Three quarters are flushed to tables, if the engine has
     * any; the rest stay in the memtable.
     */
    FilledStore with(byte[][] keys) throws IOException, InterruptedException {
        int inTables = keys.length / 4 * 3;
        for (int i = 0; i < keys.length; i++) {
            put(keys[i]);
            if (i == inTables) {
                store.flush();
            }
        }
        IdleWait.after(5L * keys.length * (Keys.BYTES + VALUE.length)).await(directory);
        return this;
    }

    KeyValueStore store() {
        return store;
    }

    void put(byte[] key) throws IOException {
        store.put(key, VALUE);
    }

    void put(byte[] key, Trace trace) throws IOException {
        store.write(new WriteBatch().put(key, VALUE), trace);
    }

    @Override
    public void close() throws IOException {
        store.close();
        FileTree.delete(directory);
    }
}
