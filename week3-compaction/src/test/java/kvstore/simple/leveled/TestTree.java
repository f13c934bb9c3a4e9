package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.tombstone;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;

/** Builds a version from tables with ascending numbers. */
final class TestTree {
    private final DataDirectory directory = directory(new SimulatedDisk());
    private final List<Table> tables = new ArrayList<>();

    Table add(int level, List<KeyValue> entries) throws IOException {
        Table table = new Table(
                tables.size(), level, CompressedTable.create(directory, tables.size(), EntryIterator.of(entries)));
        tables.add(table);
        return table;
    }

    /** Adds a table of about 1,000 bytes with the given key range. */
    Table add(int level, String first, String last) throws IOException {
        byte[] incompressible = new byte[850];
        new Random(1).nextBytes(incompressible);
        return add(level, List.of(new KeyValue(bytes(first), incompressible), tombstone(last)));
    }

    Version version() {
        return new Version(tables);
    }
}
