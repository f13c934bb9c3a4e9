package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static kvstore.simple.check.Fixtures.withTombstones;
import static kvstore.simple.check.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleTableReadTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);
    private final List<KeyValue> entries = withTombstones(TestData.entries());

    @Test
    void getAndScanFindEveryValueAndTombstone() throws IOException {
        SSTable table = SSTable.create(directory, 0, EntryIterator.of(entries));

        for (int i = 0; i < entries.size(); i++) {
            byte[] key = entries.get(i).key();
            assertThat(table.get(key)).isEqualTo(entries.get(i));
            assertThat(drain(table.scan(key))).isEqualTo(entries.subList(i, entries.size()));
        }
    }

    @Test
    void absentKeyIsNotFoundAndStartsAScanAtItsSuccessor() throws IOException {
        SSTable table = SSTable.create(directory, 0, EntryIterator.of(List.of(put("b", "1"), put("d", "2"))));

        for (String absent : List.of("a", "c", "e")) {
            assertThat(table.get(bytes(absent))).isNull();
        }
        assertThat(drain(table.scan(Bytes.EMPTY))).hasSize(2);
        assertThat(drain(table.scan(bytes("c")))).containsExactly(put("d", "2"));
        assertThat(drain(table.scan(bytes("e")))).isEmpty();
    }

    @Test
    void anyFlippedByteOrTruncationIsCorruption() throws IOException {
        SSTable.create(directory, 0, EntryIterator.of(List.of(put("a", "1"), tombstone("b"))))
                .close();
        byte[] file = disk.bytesOf(DATA.resolve(FileNames.table(0)));

        for (int at = 0; at < file.length; at++) {
            assertCorrupt(flipped(file, at));
            assertCorrupt(Arrays.copyOf(file, at));
        }
    }

    @Test
    void wrongMagicNumberIsCorruption() throws IOException {
        directory.publish("other", file -> new ChunkOutput(file).finish(new byte[16]));

        assertCorrupt(disk.bytesOf(DATA.resolve("other")));
    }

    private void assertCorrupt(byte[] file) throws IOException {
        write(disk, FileNames.table(0), file);
        assertThatThrownBy(() -> SSTable.verify(directory, 0)).isInstanceOf(CorruptionException.class);
    }
}
