package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Disk} that overlays a bucket on a local disk, so that a store can open the tables of a backup without
 * downloading them. Objects are readable under a virtual root, and under the local paths created by {@link #pointTo}.
 */
final class BucketDisk extends ForwardingDisk {
    private final BucketFiles files;
    private final Path root;

    /**
     * Object names by pointer path. Each pointer is also an empty local file, so that directory listings include it.
     */
    private final Map<Path, String> pointers = new ConcurrentHashMap<>();

    BucketDisk(BucketFiles files, Path root, Disk local) {
        super(local);
        this.files = files;
        this.root = root;
    }

    Path root() {
        return root;
    }

    /** Returns the name of the object at a path, or {@code null} for a local file. */
    private @Nullable String objectAt(Path path) {
        return path.startsWith(root)
                ? root.relativize(path).toString().replace('\\', '/')
                : pointers.get(path.toAbsolutePath());
    }

    @Override
    public boolean exists(Path path) throws IOException {
        String object = objectAt(path);
        return object == null ? disk.exists(path) : files.size(object).isPresent();
    }

    @Override
    public long size(Path file) throws IOException {
        String object = objectAt(file);
        return object == null
                ? disk.size(file)
                : files.size(object).orElseThrow(() -> new NoSuchFileException(file.toString()));
    }

    @Override
    public ReadFile openRead(Path file) throws IOException {
        String object = objectAt(file);
        return object == null ? disk.openRead(file) : files.open(object);
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        return openRead(file);
    }

    @Override
    public void pointTo(Path existing, Path pointer) throws IOException {
        String object = objectAt(existing);
        if (object == null) {
            disk.pointTo(existing, pointer);
        } else {
            disk.create(pointer).close();
            pointers.put(pointer.toAbsolutePath(), object);
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(file);
        pointers.remove(file.toAbsolutePath());
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        if (objectAt(existing) == null) {
            disk.link(existing, link);
        } else {
            copy(existing, link);
        }
    }

    @Override
    public void deleteDirectory(Path directory) throws IOException {
        disk.deleteDirectory(directory);
    }
}
