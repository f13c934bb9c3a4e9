package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.node.FailingDisk;
import kvstore.io.RealDisk;
import kvstore.production.s3.Bucket;
import kvstore.production.s3.MockStore;

/** A backup location that a test can also change directly, as an operator or a failing disk would. */
interface BackupLocation extends AutoCloseable {
    /** Returns a fresh target, as each command has. */
    BackupTarget target();

    /** Returns a target that fails permanently after a number of operations, as if the process had been killed. */
    BackupTarget failingAfter(int operations);

    /** Ends the failure, and expires the lock that it may have left. */
    void recover();

    /** Selects a manifest by name, or the whole location if the name is empty. */
    BackupSelector select(String name) throws IOException;

    List<String> list(String directory) throws IOException;

    byte[] read(String name) throws IOException;

    void write(String name, byte[] content) throws IOException;

    void delete(String name) throws IOException;

    @Override
    void close();

    default void rename(String from, String to) throws IOException {
        write(to, read(from));
        delete(from);
    }

    static BackupLocation of(String kind, Path directory) throws IOException {
        return kind.equals("bucket")
                ? InBucket.of(new MockStore(), directory.resolve("uploads"))
                : new InDirectory(Files.createDirectories(directory.resolve("backups")));
    }

    record InDirectory(Path path) implements BackupLocation {
        @Override
        public BackupTarget target() {
            return new BackupDirectory(path, RealDisk.instance());
        }

        @Override
        public BackupTarget failingAfter(int operations) {
            FailingDisk disk = new FailingDisk();
            disk.allow(operations);
            return new BackupDirectory(path, disk.disk());
        }

        @Override
        public void recover() {}

        @Override
        public BackupSelector select(String name) throws IOException {
            return BackupSelector.of(path.resolve(name), RealDisk.instance());
        }

        @Override
        public List<String> list(String directory) throws IOException {
            Path listed = path.resolve(directory);
            return Files.exists(listed) ? RealDisk.instance().list(listed) : List.of();
        }

        @Override
        public byte[] read(String name) throws IOException {
            return Files.readAllBytes(path.resolve(name));
        }

        @Override
        public void write(String name, byte[] content) throws IOException {
            Files.write(path.resolve(name), content);
        }

        @Override
        public void delete(String name) throws IOException {
            Files.delete(path.resolve(name));
        }

        @Override
        public void close() {}
    }

    record InBucket(MockStore store, Bucket bucket, Path scratch) implements BackupLocation {
        private static final String URL = "s3://backups/shop";

        static InBucket of(MockStore store, Path scratch) {
            return new InBucket(store, store.bucket(), scratch);
        }

        @Override
        public BackupTarget target() {
            return at(URL);
        }

        private BackupBucket at(String url) {
            return new BackupBucket(url.equals(URL) ? bucket : store.bucketAt(url), scratch, RealDisk.instance());
        }

        @Override
        public BackupTarget failingAfter(int operations) {
            AtomicInteger left = new AtomicInteger(operations);
            store.fault((request, exchange) ->
                    left.decrementAndGet() < 0 && MockStore.refuse(exchange, 403, "AccessDenied"));
            return target();
        }

        @Override
        public void recover() {
            store.fault((request, exchange) -> false);
            store.advance(BucketLock.EXPIRY.plusSeconds(1));
        }

        @Override
        public BackupSelector select(String name) throws IOException {
            return BackupSelector.of(name.isEmpty() ? URL : URL + "/" + name, this::at);
        }

        @Override
        public List<String> list(String directory) throws IOException {
            return List.copyOf(bucket.list(directory).keySet());
        }

        @Override
        public byte[] read(String name) throws IOException {
            int size = (int) new BucketFiles(bucket).size(name).orElseThrow();
            return size == 0 ? new byte[0] : bucket.read(name, 0, size);
        }

        @Override
        public void write(String name, byte[] content) throws IOException {
            bucket.put(name, content);
        }

        @Override
        public void delete(String name) throws IOException {
            bucket.delete(name);
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
