package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.cluster.state.Directories;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.production.s3.Bucket;

/**
 * A backup target in an object store. A received file is staged locally only until it is complete, because its object
 * name is its SHA-256. Objects are read in place with range requests, so no command needs local space for a whole
 * backup.
 *
 * <p><b>Threads.</b> Each instance runs one backup at a time. Several instances and processes may share a bucket.
 */
public final class BackupBucket extends BackupTarget {

    private final Bucket bucket;
    private final BucketFiles files;
    private final BucketDisk disk;
    private final Path scratch;

    /** @param scratch a directory of the local disk with space for the largest table */
    public BackupBucket(Bucket bucket, Path scratch, Disk local) {
        this.bucket = bucket;
        this.files = new BucketFiles(bucket);
        this.disk = new BucketDisk(files, Path.of("s3", bucket.address().bucket()), local);
        this.scratch = scratch;
    }

    @Override
    Path path() {
        return disk.root();
    }

    @Override
    Disk disk() {
        return disk;
    }

    @Override
    String describe(String name) {
        return bucket.address().of(name);
    }

    @Override
    boolean isRemote() {
        return true;
    }

    @Override
    List<String> list() throws IOException {
        return files.list("").stream().sorted().toList();
    }

    @Override
    boolean isLock(String name) {
        return name.startsWith(BucketLock.PREFIX);
    }

    @Override
    StagingArea begin() throws IOException {
        files.list(FILES + "/");
        Path directory = scratch.resolve("backup-" + UUID.randomUUID());
        disk.createDirectories(directory);
        return new StagingArea(this, directory, () -> Directories.remove(disk, directory));
    }

    @Override
    Path take(Path arrived, String sha256) throws IOException {
        if (disk.exists(file(sha256))) {
            // The object is corrupt. A retried multipart completion would take its presence for success.
            files.delete(FILES + "/" + sha256);
        }
        try (ReadFile file = disk.openRead(arrived)) {
            files.put(FILES + "/" + sha256, file);
        }
        disk.delete(arrived);
        return file(sha256);
    }

    @Override
    Optional<String> add(Backup backup, StagingArea arrived) throws IOException {
        try (BucketLock lock = BucketLock.take(bucket)) {
            if (arrived.areOvertaken(backup)
                    || !files.list(FILES + "/")
                            .containsAll(backup.distinctFiles().keySet())) {
                return Optional.empty();
            }
            String name = nameFor(backup);
            lock.renew();
            bucket.put(name, backup.encode());
            return Optional.of(name);
        }
    }

    @Override
    public int keep(int count, UUID cluster) throws IOException {
        try (BucketLock lock = BucketLock.take(bucket)) {
            Catalog.Obsolete obsolete = Catalog.of(this).obsolete(count, cluster, files.list(FILES + "/"));
            for (String name : obsolete.manifests()) {
                lock.renew();
                files.delete(name);
            }
            for (String file : obsolete.files()) {
                lock.renew();
                files.delete(FILES + "/" + file);
            }
            return obsolete.manifests().size();
        }
    }

    @Override
    Optional<String> pruningWarning() {
        return bucket.mayKeepDeletedObjects()
                ? Optional.of(
                        "pruning may free no space in " + this + ", because the bucket is versioned; add a"
                                + " lifecycle rule that expires noncurrent versions of all its objects, and allow s3:GetLifecycleConfiguration")
                : Optional.empty();
    }

    @Override
    public String toString() {
        return bucket.address().toString();
    }
}
