package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.drain;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore.Change;
import kvstore.simple.log.WriteAheadLog;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/** A {@link BackgroundLsm} without threads: a flush runs when the test says so, and so every failure repeats. */
final class SteppedTree {
    /** Two short entries fill the memtable, and the third write freezes it. */
    private static final int MEMTABLE_BYTES = 200;

    final BackgroundLsm store;

    /** Runs just before and just after a flush adds its table. */
    Change duringFlush = () -> {};

    /** Runs just after a get has searched the tables. */
    Change duringGet = () -> {};

    private final Deque<Runnable> pending = new ArrayDeque<>();

    /** Creates or recovers a store. */
    SteppedTree(SimulatedDisk disk) throws IOException {
        DataDirectory directory = directory(disk);
        WriteAheadLog log = new WriteAheadLog(directory);
        if (!directory.list().contains("wal.log")) {
            log.rewrite(EntryIterator.of(List.of()));
        }
        store = new BackgroundLsm(directory, log, new Hooked(new TableStack(directory)), MEMTABLE_BYTES, pending::add);
        store.recover();
    }

    /** Writes each entry as a batch of its own, without an fsync. */
    void write(KeyValue... entries) throws IOException {
        for (KeyValue entry : entries) {
            store.write(List.of(entry), false);
        }
    }

    void runBackgroundWork() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }

    List<KeyValue> entries() throws IOException {
        return drain(store.scan(Bytes.EMPTY));
    }

    private final class Hooked implements Tables {
        private final Tables tables;

        Hooked(Tables tables) {
            this.tables = tables;
        }

        @Override
        public void add(EntryIterator entries) throws IOException {
            duringFlush.run();
            tables.add(entries);
            duringFlush.run();
        }

        @Override
        public @Nullable KeyValue get(byte[] key) throws IOException {
            KeyValue entry = tables.get(key);
            duringGet.run();
            return entry;
        }

        @Override
        public void recover() throws IOException {
            tables.recover();
        }

        @Override
        public List<EntryIterator> scans(byte[] from) {
            return tables.scans(from);
        }

        @Override
        public Pinned pin() {
            return tables.pin();
        }

        @Override
        public List<TablePart> describe() {
            return tables.describe();
        }

        @Override
        public void close() throws IOException {
            tables.close();
        }
    }
}
