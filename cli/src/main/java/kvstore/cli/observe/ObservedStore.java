package kvstore.cli.observe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.cli.store.TransparentStore;
import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import kvstore.files.DiskActivity;
import kvstore.files.DiskCounts;
import kvstore.files.ObservedDisk;
import kvstore.files.ObservedDisk.Work;
import kvstore.internal.ForwardingCursor;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/** Records the I/O of each operation of a store, for its statistics, traces and events. */
final class ObservedStore extends TransparentStore {
    private final ObservedFiles files;
    private final ObservedDisk disk;
    private final Consumer<String> events;
    private final DiskCounts recovery;
    private final Reads gets = new Reads("get");
    private final Reads seeks = new Reads("seek");

    ObservedStore(KeyValueStore store, Path directory, ObservedDisk disk, Consumer<String> events) {
        super(store);
        this.files = new ObservedFiles(directory, disk);
        this.disk = disk;
        this.events = events;
        this.recovery = disk.counts();
        disk.onBackgroundChange((file, change) ->
                events.accept("background: " + ObservedFiles.verb(change) + " " + files.nameOf(file)));
    }

    KeyValueStore unobserved() {
        return store;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return get(key, null);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        Operation get = new Operation(trace);
        byte[] value = get.run(() -> Optional.ofNullable(store.get(key))).orElse(null);
        gets.add(get.activity);
        get.explain(Action.SEARCH, value == null ? Outcome.ABSENT : Outcome.FOUND);
        return value;
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return scan(range, null);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) throws IOException {
        Operation scan = new Operation(trace);
        return new ObservedCursor(scan.run(() -> store.scan(range)), scan);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return scanReverse(range, null);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) throws IOException {
        Operation scan = new Operation(trace);
        return new ObservedCursor(scan.run(() -> store.scanReverse(range)), scan);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        change("put", null, () -> store.put(key, value));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        change("delete", null, () -> store.delete(key));
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        write(batch, null);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        change("write", trace, () -> store.write(batch));
    }

    @Override
    public void flush() throws IOException {
        change("flush", null, store::flush);
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        change("compaction", null, () -> store.compact(range));
    }

    private interface Change {
        void run() throws IOException;
    }

    private void change(String name, @Nullable Trace trace, Change change) throws IOException {
        Operation operation = new Operation(trace);
        operation.run(() -> {
            change.run();
            return name;
        });
        files.describeChanges(operation.activity).ifPresent(changes -> events.accept(name + ": " + changes));
        operation.explain(Action.APPLY, Outcome.DONE);
    }

    @Override
    public StoreStats stats() {
        DiskCounts counts = disk.counts().minus(recovery);
        return seeks.addTo(gets.addTo(store.stats()))
                .with("bytes_read", counts.bytesRead(), "bytes")
                .with("bytes_written", counts.bytesWritten(), "bytes")
                .with("fsyncs", counts.fsyncs(), "calls")
                .with("files_created", counts.filesCreated(), "files")
                .with("files_deleted", counts.filesDeleted(), "files")
                .with("recovery_bytes_read", recovery.bytesRead(), "bytes");
    }

    /** Lists the files in place of the tables if the store does not describe itself. */
    @Override
    public StorePicture picture() {
        StorePicture picture = store.picture();
        return picture.memtables().isEmpty() && picture.tables().isEmpty()
                ? new StorePicture(picture.log(), picture.memtables(), files.list())
                : picture;
    }

    /** The totals of one kind of read. */
    private static final class Reads {
        private final String name;
        private final LongAdder count = new LongAdder();
        private final LongAdder filesRead = new LongAdder();
        private final LongAdder bytesRead = new LongAdder();

        Reads(String name) {
            this.name = name;
        }

        void add(DiskActivity activity) {
            count.increment();
            filesRead.add(activity.filesRead());
            bytesRead.add(activity.bytesRead());
        }

        StoreStats addTo(StoreStats stats) {
            return stats.with(name + "s", count.sum(), "calls")
                    .with(name + "_files_read", filesRead.sum(), "files")
                    .with(name + "_bytes_read", bytesRead.sum(), "bytes");
        }
    }

    /** The I/O and the time of one operation, which may consist of several calls. */
    private final class Operation {
        private final DiskActivity activity = new DiskActivity();
        private final @Nullable Trace trace;
        private long nanos;

        Operation(@Nullable Trace trace) {
            this.trace = trace;
        }

        <T> T run(Work<T> work) throws IOException {
            long begun = System.nanoTime();
            T result = disk.record(activity, work);
            nanos += System.nanoTime() - begun;
            return result;
        }

        void explain(Action action, Outcome outcome) {
            if (trace != null) {
                trace.add(new ObservedSteps(files, picture(), store.stats()).of(activity, action, outcome, nanos));
            }
        }
    }

    /** Counts the I/O up to the first entry as a seek. Only a traced scan is recorded beyond that. */
    private final class ObservedCursor extends ForwardingCursor {
        private final Operation scan;
        private boolean positioned;
        private boolean closed;

        ObservedCursor(Cursor cursor, Operation scan) {
            super(cursor);
            this.scan = scan;
        }

        @Override
        public boolean next() throws IOException {
            if (positioned) {
                return scan.trace == null ? cursor.next() : scan.run(cursor::next);
            }
            boolean found = scan.run(cursor::next);
            positioned = true;
            seeks.add(scan.activity);
            return found;
        }

        @Override
        public void close() throws IOException {
            cursor.close();
            if (!closed) {
                closed = true;
                scan.explain(Action.WALK, Outcome.DONE);
            }
        }
    }
}
