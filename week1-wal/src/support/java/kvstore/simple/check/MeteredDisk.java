package kvstore.simple.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import kvstore.io.AppendFile;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;

/** Counts the bytes that a store reads, and enforces the rules of the contract that a real disk cannot. */
final class MeteredDisk extends ForwardingDisk {
    private final SimulatedDisk simulated;
    private final Set<Path> filesRead = new HashSet<>();
    private long bytesRead;

    MeteredDisk(SimulatedDisk disk) {
        super(disk);
        this.simulated = disk;
    }

    long bytesRead() {
        return bytesRead;
    }

    /** Returns the number of different files that were read since the last call. */
    int takeFilesRead() {
        int count = filesRead.size();
        filesRead.clear();
        return count;
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        if (!Fixtures.DATA.equals(file.getParent())) {
            throw new IllegalArgumentException("a file must be directly in the store's directory: file=" + file);
        }
        return disk.create(file);
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        byte[] bytes = simulated.bytesOf(file);
        for (long at = end; at < bytes.length; at++) {
            if (bytes[(int) at] != 0) {
                throw new IllegalArgumentException("openLog does not truncate, so only zeros may follow the end: file="
                        + file.getFileName() + ", end=" + end + ", size=" + bytes.length);
            }
        }
        return disk.openLog(file, end);
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        return openRead(file);
    }

    @Override
    public ReadFile openRead(Path path) throws IOException {
        ReadFile file = disk.openRead(path);
        return new ReadFile() {
            @Override
            public void read(long position, byte[] bytes, int offset, int length) throws IOException {
                file.read(position, bytes, offset, length);
                bytesRead += length;
                filesRead.add(path);
            }

            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }
}
