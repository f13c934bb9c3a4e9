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
        Table table = Table.of(
                tables.size(), level, create(directory, tables.size(), entries, new BlockCache(0)), Bloom.BITS_PER_KEY);
        tables.add(table);
        return table;
    }

    /** Adds a table of about 1,000 bytes with the given key range. */
    Table add(int level, String first, String last) throws IOException {
        byte[] incompressible = new byte[850];
        new Random(1).nextBytes(incompressible);
        return add(level, List.of(new KeyValue(bytes(first), incompressible), tombstone(last)));
    }

    /** Adds a table with the keys a to z, and about {@code size} times 1,000 bytes. */
    Table addOfSize(int level, int size) throws IOException {
        byte[] incompressible = new byte[size * 1000 - 100];
        new Random(1).nextBytes(incompressible);
        return add(level, List.of(new KeyValue(bytes("a"), incompressible), tombstone("z")));
    }

    /** Writes and opens a compressed table. */
    static TableFile create(DataDirectory directory, long number, List<KeyValue> entries, BlockCache cache)
            throws IOException {
        CompressedTableWriter.publish(directory, number, EntryIterator.of(entries), true);
        return TableFile.open(directory, number, cache);
    }

    Version version() {
        return new Version(tables);
    }
}
