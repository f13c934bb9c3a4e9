package kvstore.simple.log;

import static java.util.Objects.requireNonNull;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.write;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.KeyValue;

/** A log that is open for appending on a simulated disk, without the help of {@code rewrite}. */
final class TestLog {
    static final Path PATH = DATA.resolve(FileNames.LOG);

    final SimulatedDisk disk = new SimulatedDisk();
    final WriteAheadLog log = new WriteAheadLog(directory(disk));

    TestLog() throws IOException {
        log.begin(disk.create(PATH));
        disk.forceDirectory(DATA);
    }

    /** Appends a batch, and returns the offset of its record. */
    int append(KeyValue... batch) throws IOException {
        int offset = contents().length;
        log.append(List.of(batch));
        return offset;
    }

    byte[] contents() throws IOException {
        return disk.bytesOf(PATH);
    }

    RecordHeader headerAt(int offset) throws IOException {
        byte[] header = Arrays.copyOfRange(contents(), offset, offset + RecordHeader.BYTES);
        return requireNonNull(RecordHeader.decode(header, 1, offset), "no valid header at offset " + offset);
    }

    boolean isDurable() {
        return disk.history().pendingAfter(disk.operationCount()).isEmpty();
    }

    static LogReplay reader(byte[] contents) throws IOException {
        return new LogReplay(diskWith(contents).openRead(PATH), PATH);
    }

    static List<KeyValue> replay(byte[] contents) throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        LogReplay.replay(diskWith(contents), PATH, entries::add);
        return entries;
    }

    private static Disk diskWith(byte[] contents) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        write(disk, FileNames.LOG, contents);
        return disk;
    }
}
