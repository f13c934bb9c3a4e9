package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.DATA;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import kvstore.Durability;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.adapter.StoreFactory;
import kvstore.simple.leveled.SimpleLeveledFactory;
import kvstore.simple.log.WriteAheadLog;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/** The engine of week 3 on a simulated disk. It counts and intercepts its calls, but never interprets a key. */
final class TestEngine {
    /** Small, so that most tests read from several tables. */
    private static final int MEMTABLE_BYTES = 8 << 10;

    /** Far more than any test needs, so that an endless loop fails at once instead of timing out. */
    private static final int MAX_SCANS = 20_000;

    final SimulatedDisk disk;
    final ManagedStore store;

    SimpleStore.Change afterBatch = () -> {};
    int entriesScanned;
    int batches;
    int largestBatch;
    private int scans;

    TestEngine() {
        this(new SimulatedDisk());
    }

    TestEngine(SimulatedDisk disk) {
        this.disk = disk;
        try {
            store = ManagedStore.open(new Factory(), DATA, disk, MEMTABLE_BYTES, Durability.SYNC);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a new engine on the files that killing this one would leave. */
    TestEngine restarted() {
        return new TestEngine(disk.killed());
    }

    /** Returns the number of entries in all namespaces. */
    int size() throws IOException {
        return store.scan(Bytes.EMPTY).toList().size();
    }

    /** Returns a namespace between two others that have entries. */
    Namespace namespace() {
        try {
            store.write(
                    List.of(new KeyValue(new byte[] {'a'}, Bytes.EMPTY), new KeyValue(new byte[] {'c'}, Bytes.EMPTY)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Namespace(store, 'b');
    }

    private final class Factory implements StoreFactory {
        private final StoreFactory leveled = new SimpleLeveledFactory();

        @Override
        public String name() {
            return leveled.name();
        }

        @Override
        public void createFiles(DataDirectory directory) throws IOException {
            leveled.createFiles(directory);
        }

        @Override
        public SimpleStore newStore(DataDirectory directory, WriteAheadLog log, long memtableBytes) throws IOException {
            return new Observed(leveled.newStore(directory, log, memtableBytes));
        }
    }

    private final class Observed implements SimpleStore {
        private final SimpleStore engine;

        Observed(SimpleStore engine) {
            this.engine = engine;
        }

        @Override
        public void write(List<KeyValue> batch, boolean sync) throws IOException {
            engine.write(batch, sync);
            batches++;
            largestBatch = Math.max(largestBatch, batch.size());
            afterBatch.run();
        }

        @Override
        public EntryIterator scan(byte[] from) throws IOException {
            if (++scans > MAX_SCANS) {
                throw new AssertionError("more than " + MAX_SCANS + " scans; does your loop advance after each page?");
            }
            EntryIterator entries = engine.scan(from);
            int batchesAtStart = batches;
            return () -> {
                if (batches != batchesAtStart) {
                    throw new AssertionError("an iterator of the engine was used after a write; start a new scan");
                }
                entriesScanned++;
                return entries.next();
            };
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return engine.get(key);
        }

        @Override
        public void recover() throws IOException {
            engine.recover();
        }

        @Override
        public void flush() throws IOException {
            engine.flush();
        }

        @Override
        public StorePicture describe() {
            return engine.describe();
        }

        @Override
        public void close() throws IOException {
            engine.close();
        }
    }
}
