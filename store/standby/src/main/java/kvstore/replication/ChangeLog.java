package kvstore.replication;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.replication.v1.Batch;
import kvstore.wal.LogReader;
import kvstore.wal.LogWriter;
import kvstore.wal.ReadResult;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replication log: a bounded backlog of a store's recent changes, from which slow or reconnecting standbys catch
 * up.
 *
 * <p><b>Format.</b> Segments in the engines' log format, named {@code changes_<n>.log}, where <i>n</i> is both the
 * first operation and the log number. A segment is valid only up to the first operation of the next segment; any later
 * records never reached the store.
 *
 * <p><b>Order.</b> A change is appended here before it is written to the store, and is served to standbys only
 * afterwards. After a process crash, this log therefore lacks no change that is in the store.
 *
 * <p><b>Errors.</b> The store's availability takes priority over its standbys. If a change cannot be logged, the whole
 * backlog is discarded and the standbys need a new full copy.
 *
 * <p><b>Threads.</b> One writer and any number of readers.
 */
final class ChangeLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);

    private static final Pattern NAME = Pattern.compile("changes_([1-9][0-9]{0,17})\\.log(\\.tmp)?");
    private static final int FILES = 8;
    private static final long MAX_FILE_BYTES = 64 << 20;
    private static final int PLACES = 64;

    private final Path directory;
    private final Disk disk;
    private final long keepBytes;
    private final boolean forced;

    // Guarded by this.
    private final NavigableMap<Long, Part> parts = new TreeMap<>();
    /** Cached file positions at which standbys will resume reading, keyed by the next operation. */
    private final NavigableMap<Long, Place> places = new TreeMap<>();

    private @Nullable LogWriter writer;
    private boolean keeping;
    private long last;
    private long bytesSinceAsked;

    /** One segment file. */
    private record Part(Path file, long bytes) {}

    private record Place(Path file, long offset) {}

    /**
     * The result of a read for a standby.
     *
     * @param remainingBytes the bytes of changes that follow these batches
     */
    record Changes(List<Batch> batches, long remainingBytes) {}

    /** Thrown when requested changes are no longer retained. */
    static final class GoneException extends IOException {
        private static final long serialVersionUID = 1L;

        GoneException(long operation) {
            super("the changes after operation " + operation + " are not kept any more");
        }
    }

    /**
     * @param keepBytes the approximate number of bytes of changes to retain
     * @param forced whether to fsync changes before they are written to the store
     * @param last the store's last operation
     */
    ChangeLog(Path directory, Disk disk, long keepBytes, boolean forced, long last) {
        this.directory = directory;
        this.disk = disk;
        this.keepBytes = keepBytes;
        this.forced = forced;
        this.last = last;
    }

    /**
     * Recovers the segments written by a previous process.
     *
     * @return false if the log ends before the store's last operation; the log is then discarded, because it lacks
     *     changes that the store has
     */
    synchronized boolean resume() throws IOException {
        keeping = true;
        for (String name : disk.list(directory)) {
            Matcher matcher = NAME.matcher(name);
            if (matcher.matches()) {
                Path file = directory.resolve(name);
                long first = Long.parseLong(matcher.group(1));
                if (matcher.group(2) != null || first > last) {
                    disk.delete(file);
                } else {
                    parts.put(first, new Part(file, disk.size(file)));
                }
            }
        }
        if (parts.isEmpty() || endOf(parts.lastEntry().getValue().file()) >= last) {
            return true;
        }
        forget();
        keeping = true;
        return false;
    }

    private long endOf(Path file) throws IOException {
        try (LogReader reader = LogReader.open(disk, file)) {
            ReadResult result = reader.next();
            while (result instanceof ReadResult.Batch || result instanceof ReadResult.Mark) {
                result = reader.next();
            }
            return reader.nextSequence() - 1;
        } catch (CorruptionException e) {
            LOG.warn("the change log is corrupt, so standbys need a full resync", e);
            return -1;
        }
    }

    /** Starts logging the changes after the given operation. */
    synchronized void beginAfter(long operation) throws IOException {
        last = operation;
        keeping = true;
        beginPart();
    }

    /**
     * Records a standby's request. Changes are retained from now on, until {@code keepBytes} are logged without another
     * request.
     */
    synchronized void asked() {
        keeping = true;
        bytesSinceAsked = 0;
    }

    /** Appends a batch that the store is about to write. Call {@link #ready} after the last batch. */
    synchronized void add(Operations operations) {
        ifPossible(() -> append(operations));
        last += operations.count();
    }

    /** Counts operations that are not logged. Only before the first standby has connected. */
    synchronized void skip(long operations) {
        last += operations;
    }

    /** Fsyncs the appended batches if the durability mode requires it. Must precede the write to the store. */
    synchronized void ready() {
        ifPossible(() -> {
            if (forced && writer != null) {
                writer.force();
            }
        });
    }

    /** An I/O action that may fail. */
    private interface Step {
        void run() throws IOException;
    }

    private void ifPossible(Step step) {
        if (keeping) {
            try {
                step.run();
            } catch (IOException e) {
                LOG.warn("the change log cannot be written, so standbys need a full resync", e);
                forgetAfter(e);
            }
        }
    }

    private void append(Operations operations) throws IOException {
        LogWriter current = writer;
        if (current == null || current.size() >= Math.min(MAX_FILE_BYTES, keepBytes / FILES)) {
            current = beginPart();
        }
        long before = current.size();
        current.append(operations);
        current.write();
        bytesSinceAsked += current.size() - before;
        if (bytesSinceAsked > keepBytes) {
            LOG.info("no standby has asked for {} bytes of changes, so they are not kept any more", bytesSinceAsked);
            forget();
        }
    }

    private LogWriter beginPart() throws IOException {
        closeWriter();
        while (parts.size() > 1 && bytes() > keepBytes) {
            disk.delete(parts.pollFirstEntry().getValue().file());
        }
        Path file = directory.resolve("changes_" + (last + 1) + ".log");
        Path temporary = directory.resolve(file.getFileName() + ".tmp");
        AppendFile begun = disk.create(temporary);
        LogWriter next = LogWriter.begin(begun, last + 1, last + 1, last);
        begun.force();
        disk.rename(temporary, file);
        disk.forceDirectory(directory);
        writer = next;
        parts.put(last + 1, new Part(file, 0));
        return next;
    }

    private void closeWriter() throws IOException {
        LogWriter current = writer;
        if (current != null) {
            writer = null;
            long first = parts.lastKey();
            parts.put(first, new Part(parts.lastEntry().getValue().file(), current.size()));
            current.close();
        }
    }

    private long bytes() {
        return parts.values().stream().mapToLong(Part::bytes).sum();
    }

    /** Deletes all segments and stops logging until {@link #asked} is called. */
    private void forget() throws IOException {
        keeping = false;
        places.clear();
        closeWriter();
        while (!parts.isEmpty()) {
            disk.delete(parts.firstEntry().getValue().file());
            parts.pollFirstEntry();
        }
    }

    /** Discards the log after a failure, on a best-effort basis. Leftover files are deleted at the next start. */
    private void forgetAfter(IOException because) {
        try {
            forget();
        } catch (IOException e) {
            because.addSuppressed(e);
            parts.clear();
        }
    }

    /** Returns whether the changes after the given operation are retained. */
    synchronized boolean has(long after) {
        return after == last || (!parts.isEmpty() && parts.firstKey() <= after + 1);
    }

    /**
     * Reads the changes after the given operation.
     *
     * @param upTo the store's last operation
     * @param maxBytes a soft limit: reading stops after the batch that reaches it, so a positive limit returns at least
     *     one batch if there is any
     */
    Changes read(long after, long upTo, int maxBytes) throws IOException {
        if (after >= upTo && has(after)) {
            return new Changes(List.of(), 0);
        }
        Start start = startAfter(after, upTo);
        try (LogReader reader = LogReader.open(disk, start.file(), start.limit())) {
            Place place = start.place();
            if (place != null && place.file().equals(start.file())) {
                reader.skipTo(place.offset(), after + 1);
            }
            List<Batch> batches = read(reader, after, start.end(), maxBytes);
            remember(reader.nextSequence(), new Place(start.file(), reader.position()));
            return new Changes(batches, start.limit() - reader.position() + start.bytesAfter());
        }
    }

    /**
     * The location of the changes to read.
     *
     * @param limit the number of bytes written to the file
     * @param end the last valid operation in the file
     * @param bytesAfter the total size of the later segments
     * @param place the position of the first requested change, if it is cached
     */
    private record Start(
            Path file,
            long limit,
            long end,
            long bytesAfter,
            @Nullable Place place) {}

    private synchronized Start startAfter(long after, long upTo) throws GoneException {
        Map.Entry<Long, Part> part = parts.floorEntry(after + 1);
        if (part == null) {
            throw new GoneException(after);
        }
        long writtenLast = writer == null ? 0 : writer.writtenBytes();
        Long next = parts.higherKey(part.getKey());
        long laterBytes = 0;
        for (Part later : parts.tailMap(part.getKey(), false).values()) {
            laterBytes += later.bytes();
        }
        return new Start(
                part.getValue().file(),
                next == null && writer != null ? writtenLast : part.getValue().bytes(),
                next == null ? upTo : Math.min(upTo, next - 1),
                next == null ? 0 : laterBytes + writtenLast,
                places.get(after + 1));
    }

    private static List<Batch> read(LogReader reader, long after, long end, int maxBytes) throws IOException {
        List<Batch> batches = new ArrayList<>();
        long bytes = 0;
        while (reader.nextSequence() <= end && bytes < maxBytes) {
            ReadResult result = reader.next();
            if (result instanceof ReadResult.Batch batch) {
                if (batch.sequence() > after) {
                    OperationCursor operations = batch.operations();
                    bytes += operations.remaining();
                    batches.add(Batch.newBuilder()
                            .setFirst(batch.sequence())
                            .setCount(batch.count())
                            .setOperations(ByteString.copyFrom(
                                    operations.bytes(), operations.offset(), operations.remaining()))
                            .build());
                }
            } else if (!(result instanceof ReadResult.Mark)) {
                throw new CorruptionException(
                        reader.path(), reader.position(), "operation " + reader.nextSequence(), "the end");
            }
        }
        return batches;
    }

    private synchronized void remember(long next, Place place) {
        places.put(next, place);
        if (places.size() > PLACES) {
            places.pollFirstEntry();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closeWriter();
    }
}
