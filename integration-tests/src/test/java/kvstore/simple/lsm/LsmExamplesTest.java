package kvstore.simple.lsm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.docs.WorkedExample.entries;
import static kvstore.docs.WorkedExample.hex;
import static kvstore.docs.WorkedExample.invoke;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.Durability;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.docs.WorkedExample;
import kvstore.io.AppendFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.log.LogReplay;
import kvstore.simple.log.WriteAheadLog;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 2. It is outside the week's module, because a working copy has no chapters. */
class LsmExamplesTest {
    private static final List<KeyValue> ANIMALS = entries("ant=6 legs, bee deleted, cat=4 legs");
    private static final List<KeyValue> NEWER = entries("fig deleted, kiwi=soft");
    private static final List<KeyValue> OLDER = entries("apple=green, fig=ripe, plum=blue");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);
    private TableStack stack = new TableStack(directory);

    @Test
    void frozenMemtableLeavesTheShownFiles() throws Exception {
        WorkedExample example = WorkedExample.of("simple-freeze");
        SimulatedDisk running = new SimulatedDisk();
        List<Runnable> flushes = new ArrayList<>();
        SimpleLsmFactory factory = new SimpleLsmFactory(flushes::add);
        try (ManagedStore store = ManagedStore.open(factory, DATA, running, 200, Durability.SYNC)) {
            for (KeyValue entry : entries("a=1, b=2, a=3")) {
                store.write(List.of(entry));
            }
            example.hasRow("[a=1, b=2]", dataFiles(running));
            SimulatedDisk killed = running.history().killedAfter(running.operationCount());
            flushes.forEach(Runnable::run);
            example.hasRow("[a=3]", "none", dataFiles(running));
            try (ManagedStore recovered = ManagedStore.open(factory, DATA, killed, 200, Durability.SYNC)) {
                example.hasRow(recovered.scan(Bytes.EMPTY).toList(), "none", dataFiles(killed));
            }
        }
    }

    private static String dataFiles(SimulatedDisk disk) throws IOException {
        return String.join(
                ", ", disk.list(DATA).stream().filter(FileNames::isData).toList());
    }

    @Test
    void fileGrowsByTheShownChunks() throws Exception {
        WorkedExample example = WorkedExample.of("simple-chunk-write");
        AppendFile file = disk.create(DATA.resolve("chunks"));
        ChunkOutput out = new ChunkOutput(file);

        for (int call = 1; call <= 2; call++) {
            out.write(new byte[3000]);
            example.hasRow("write " + call, file.size(), out.position() - file.size());
        }
        out.finish(new byte[ChunkOutput.FOOTER_BYTES]);
        example.hasRow("finish", file.size(), out.position() - file.size());
    }

    @Test
    void readSpansTheShownChunks() throws Exception {
        WorkedExample example = WorkedExample.of("simple-chunk-read");
        directory.publish("chunks", file -> {
            ChunkOutput out = new ChunkOutput(file);
            out.write(new byte[6000]);
            out.finish(new byte[ChunkOutput.FOOTER_BYTES]);
        });
        Path path = DATA.resolve("chunks");
        ChunkInput input = new ChunkInput(disk.openRead(path), path);

        for (int offset : List.of(4090, 4096)) {
            int number = offset / ChunkOutput.CHUNK_BYTES;
            int start = offset % ChunkOutput.CHUNK_BYTES;
            int length = ((byte[]) invoke(input, "loadChunk", number)).length;
            example.hasRow(offset, number, length, start, Math.min(length - start, 4100 - offset));
        }
    }

    @Test
    void tableHasTheShownBytes() throws Exception {
        WorkedExample example = WorkedExample.of("simple-table-write");
        stack.add(EntryIterator.of(ANIMALS));
        byte[] file = disk.bytesOf(DATA.resolve("sstable_0.db"));

        int[] starts = {0, 17, 28, 45, 60, 75, 90};
        for (int i = 0; i + 1 < starts.length; i++) {
            example.hasRow(starts[i], hex(file, starts[i], starts[i + 1]));
        }
        example.hasRow(102, hex(file, 102, file.length));
    }

    @Test
    void tableReturnsTheShownEntries() throws Exception {
        WorkedExample example = WorkedExample.of("simple-table-read");
        SSTable table = SSTable.create(directory, 0, EntryIterator.of(ANIMALS));

        for (String key : List.of("bee", "bug", "dog")) {
            int found = Collections.binarySearch(table.keys(), bytes(key), Bytes::compare);
            example.hasRow(
                    key, found, table.get(bytes(key)), table.scan(bytes(key)).toList());
        }
    }

    @Test
    void searchFindsTheShownPredecessors() throws Exception {
        WorkedExample example = WorkedExample.of("simple-skip-list");
        MemTable memtable = new MemTable();
        // In this order, the memtable's fixed seed draws the heights of the picture.
        entries("apple=, date=, fig=, lime=, plum=, kiwi=, pear=").forEach(memtable::put);

        Object[] before = (Object[]) invoke(memtable, "predecessors", bytes("grape"));

        for (int level = 0; level <= 2; level++) {
            example.hasRow(level, keyOf(before[level]), keyOf(((Object[]) field(before[level], "next"))[level]));
        }
    }

    @Test
    void stackReturnsTheShownEntries() throws Exception {
        WorkedExample example = WorkedExample.of("simple-stack");
        stack.add(EntryIterator.of(OLDER));
        stack.add(EntryIterator.of(NEWER));

        for (String key : List.of("apple", "fig", "lime")) {
            example.hasRow(key, stack.get(bytes(key)));
        }
    }

    @Test
    void logAndTablesHaveTheShownEntries() throws Exception {
        WorkedExample example = WorkedExample.of("simple-flush");
        try (SimpleLsm store = emptyStore()) {
            for (KeyValue entry : entries("a=1, b=2, a deleted")) {
                store.write(List.of(entry), true);
                example.hasRow("write " + List.of(entry), logged(), tableContents());
            }
        }

        stack = new TableStack(directory);
        SimpleLsm restarted = new SimpleLsm(new WriteAheadLog(directory), stack, 200);
        restarted.recover();
        example.hasRow("restart, recover", logged(), tableContents());
        restarted.flush();
        example.hasRow("flush", logged(), tableContents());
    }

    @Test
    void mergeAdvancesTheShownSources() throws Exception {
        WorkedExample example = WorkedExample.of("simple-merge");
        String[] heads = new String[2];
        List<String> advanced = new ArrayList<>();
        List<EntryIterator> sources = new ArrayList<>();
        for (EntryIterator source : List.of(EntryIterator.of(NEWER), EntryIterator.of(OLDER))) {
            int number = sources.size();
            sources.add(() -> {
                KeyValue entry = source.next();
                heads[number] = entry == null ? "none" : entry.toString();
                advanced.add(Integer.toString(number));
                return entry;
            });
        }
        MergeIterator merge = new MergeIterator(sources);

        for (int call = 1; call <= 5; call++) {
            advanced.clear();
            example.hasRow(
                    call,
                    heads[0],
                    heads[1],
                    merge.next(),
                    advanced.isEmpty() ? "none" : String.join(" and ", advanced));
        }
    }

    @Test
    void storeReturnsTheShownValues() throws Exception {
        WorkedExample example = WorkedExample.of("simple-reads");
        SimpleLsm store = emptyStore();
        stack.add(EntryIterator.of(OLDER));
        store.write(NEWER, true);

        for (String key : List.of("apple", "fig", "lime")) {
            byte[] value = store.get(bytes(key));
            example.hasRow(
                    key,
                    value == null ? "null" : new String(value, UTF_8),
                    store.scan(bytes(key)).toList());
        }
    }

    private SimpleLsm emptyStore() throws IOException {
        WriteAheadLog log = new WriteAheadLog(directory);
        log.rewrite(EntryIterator.of(List.of()));
        return new SimpleLsm(log, stack, 200);
    }

    private String tableContents() throws IOException {
        List<String> tables = new ArrayList<>();
        for (EntryIterator scan : stack.scans(Bytes.EMPTY)) {
            tables.add(scan.toList().toString());
        }
        return tables.isEmpty() ? "none" : String.join(" ", tables);
    }

    private static String keyOf(Object node) throws ReflectiveOperationException {
        byte[] key = ((KeyValue) field(node, "entry")).key();
        return key.length == 0 ? "head" : new String(key, UTF_8);
    }

    private static Object field(Object node, String name) throws ReflectiveOperationException {
        Field field = node.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(node);
    }

    private List<KeyValue> logged() throws IOException {
        List<KeyValue> operations = new ArrayList<>();
        LogReplay.replay(disk, DATA.resolve("wal.log"), operations::add);
        return operations;
    }
}
