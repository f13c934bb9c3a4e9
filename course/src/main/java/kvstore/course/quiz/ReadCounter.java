package kvstore.course.quiz;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;

/** Counts the reads from all files of a disk. Not thread-safe. */
final class ReadCounter extends ForwardingDisk {
    private long reads;

    ReadCounter(Disk disk) {
        super(disk);
    }

    long reads() {
        return reads;
    }

    @Override
    public ReadFile openImmutable(Path path) throws IOException {
        return openRead(path);
    }

    @Override
    public ReadFile openRead(Path path) throws IOException {
        ReadFile file = disk.openRead(path);
        return new ReadFile() {
            @Override
            public void read(long position, byte[] bytes, int offset, int length) throws IOException {
                reads++;
                file.read(position, bytes, offset, length);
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
