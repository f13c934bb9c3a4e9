package kvstore.own;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.io.AppendFile;
import kvstore.io.Disk;

/**
 * A log in segments, one for each process and each checkpoint. The name of a segment, {@code NUMBER-LENGTH.seg}, has its
 * durable length, so a bad frame before that length is corruption, and a later one is a torn write.
 */
public final class Journal implements Closeable {
    /** Receives a record. A checkpoint replaces all earlier records. */
    public interface Replay {
        void accept(boolean isCheckpoint, ByteBuffer record) throws IOException;
    }

    private record Segment(long number, long durable) {}

    private final Disk disk;
    private final Path directory;
    private final List<Segment> finished = new ArrayList<>();
    private Segment current;
    private AppendFile file;
    private boolean isHealthy;

    public Journal(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    private Path pathOf(Segment segment) {
        return directory.resolve(String.format("%08d-%d.seg", segment.number(), segment.durable()));
    }

    public void recover(Replay replay) throws IOException {
        List<String> names = disk.list(directory).stream().filter(name -> name.endsWith(".seg")).toList();
        for (String name : names) {
            String[] parts = name.split("[-.]");
            current = new Segment(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            ByteBuffer in = Frames.readFile(disk, pathOf(current));
            boolean isLast = finished.size() == names.size() - 1;
            while (isLast || in.position() < current.durable()) {
                ByteBuffer record = Frames.next(in);
                if (record == null) {
                    break;
                }
                replay.accept(record.get() == 1, record);
            }
            if (in.position() < current.durable()) {
                throw new CorruptionException(pathOf(current), in.position(), "a frame", "other bytes");
            }
            if (in.position() > current.durable()) {
                try (AppendFile tail = disk.openLog(pathOf(current), in.limit())) {
                    tail.force();
                }
                commit(in.position());
            }
            finished.add(current);
        }
        disk.forceDirectory(directory); // a killed process may have renamed the last segment
        begin();
        isHealthy = true;
    }

    /** Returns the number of segments that the next checkpoint deletes. */
    public int finishedSegments() {
        return finished.size();
    }

    private void begin() throws IOException {
        current = new Segment(current == null ? 0 : current.number() + 1, 0);
        file = disk.create(pathOf(current));
    }

    private void commit(long length) throws IOException {
        Segment longer = new Segment(current.number(), length);
        disk.rename(pathOf(current), pathOf(longer));
        disk.forceDirectory(directory);
        current = longer;
    }

    public void append(byte[] record, boolean sync) throws IOException {
        isHealthy = false;
        add(false, record);
        if (sync) {
            sync();
        }
        isHealthy = true;
    }

    private void add(boolean isCheckpoint, byte[] record) throws IOException {
        ByteBuffer flagged = ByteBuffer.allocate(1 + record.length).put((byte) (isCheckpoint ? 1 : 0));
        Frames.append(file, flagged.put(record).array());
    }

    private void sync() throws IOException {
        if (file.size() > current.durable()) {
            file.force();
            commit(file.size());
        }
    }

    /** Durably replaces all records. */
    public void checkpoint(byte[] record) throws IOException {
        isHealthy = false;
        sync();
        file.close();
        finished.add(current);
        begin();
        add(true, record);
        sync(); // before the old segments go
        for (Segment segment : finished) {
            disk.delete(pathOf(segment));
        }
        finished.clear();
        isHealthy = true;
    }

    @Override
    public void close() throws IOException {
        try (AppendFile closing = file) {
            if (isHealthy) {
                sync(); // a clean close
            }
        }
    }
}
