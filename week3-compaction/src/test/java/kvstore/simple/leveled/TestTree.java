package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.SSTable;

/** Builds a version from tables with ascending numbers. */
final class TestTree {
    private final DataDirectory directory = directory(new SimulatedDisk());
    private final List<Table> tables = new ArrayList<>();

    Table add(int level, List<KeyValue> entries) throws IOException {
        Table table =
                new Table(tables.size(), level, SSTable.create(directory, tables.size(), EntryIterator.of(entries)));
        tables.add(table);
        return table;
    }

    /** Adds a table of about 1,000 bytes with the given key range. */
    Table add(int level, String first, String last) throws IOException {
        return add(level, List.of(put(first, "x".repeat(900)), tombstone(last)));
    }

    Version version() {
        return new Version(tables);
    }
}
