package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SimpleTableWriteTest {
    @Test
    void dataIndexAndFooterFollowTheFormat() throws IOException {
        List<KeyValue> entries = withTombstones(TestData.entries());
        SimulatedDisk disk = new SimulatedDisk();
        directory(disk).publish("table", file -> SSTable.write(new ChunkOutput(file), EntryIterator.of(entries)));
        ByteBuffer file = Bytes.wrap(disk.bytesOf(DATA.resolve("table")));

        List<Long> offsets = new ArrayList<>();
        for (KeyValue entry : entries) {
            offsets.add((long) file.position());
            assertField(file, entry.key(), "key of " + entry);
            assertField(file, entry.value(), "value of " + entry);
        }
        long indexOffset = file.position();
        for (int i = 0; i < entries.size(); i++) {
            assertField(file, entries.get(i).key(), "key of index entry " + i);
            assertThat(file.getLong()).as("offset in index entry %d", i).isEqualTo(offsets.get(i));
        }
        file.position(file.limit() - 16);
        assertThat(file.getLong()).as("index offset in the footer").isEqualTo(indexOffset);
        assertThat(file.getInt()).as("number of entries").isEqualTo(entries.size());
        assertThat(Bytes.take(file, 4)).as("magic number").isEqualTo(bytes("KVST"));
    }

    private static void assertField(ByteBuffer file, byte @Nullable [] expected, String field) {
        assertThat(file.getInt()).as("length of the %s", field).isEqualTo(expected == null ? -1 : expected.length);
        if (expected != null) {
            assertThat(Bytes.take(file, expected.length)).as("%s", field).isEqualTo(expected);
        }
    }
}
