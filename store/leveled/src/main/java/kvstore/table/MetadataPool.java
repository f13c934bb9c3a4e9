package kvstore.table;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import kvstore.io.Disk;
import org.jspecify.annotations.Nullable;

/**
 * The reference-counted {@link TableMetadata} of the tables that use one {@link BlockCache}. Hard links to one file share
 * an instance, so stores that start as checkpoints of one store need the roots of its tables only once.
 *
 * <p><b>Threads.</b> Thread-safe. No lock is held during disk I/O.
 */
final class MetadataPool {
    private final boolean findsLinks;
    private final LongConsumer usage;
    private final Map<Object, Shared> open = new HashMap<>();

    private static final class Shared {
        final TableMetadata metadata;
        int references = 1;

        Shared(TableMetadata metadata) {
            this.metadata = metadata;
        }
    }

    /**
     * A table's reference, which it must {@linkplain #release release} once.
     *
     * @param isFirst whether no other link to the file was open
     */
    record Reference(Object key, TableMetadata metadata, boolean isFirst) {}

    /**
     * @param findsLinks whether several stores use the pool; the tables of one store are distinct files
     * @param usage receives each change of the pool's heap usage, in bytes
     */
    MetadataPool(boolean findsLinks, LongConsumer usage) {
        this.findsLinks = findsLinks;
        this.usage = usage;
    }

    /** Returns the metadata of a file, and reads it unless another link to the file is open. */
    Reference acquire(Disk disk, TableFile file) throws IOException {
        // The footer has the checksums of the shared sections, in case a file system's identities are not unique.
        Object key = findsLinks ? List.of(disk.identity(file.path()), file.footer()) : new Object();
        Reference existing = retain(key);
        return existing != null ? existing : add(key, new TableMetadata(file.readProperties(), usage));
    }

    private synchronized @Nullable Reference retain(Object key) {
        Shared shared = open.get(key);
        if (shared == null) {
            return null;
        }
        shared.references++;
        return new Reference(key, shared.metadata, false);
    }

    private synchronized Reference add(Object key, TableMetadata metadata) {
        Reference concurrent = retain(key);
        if (concurrent != null) {
            return concurrent;
        }
        open.put(key, new Shared(metadata));
        return new Reference(key, metadata, true);
    }

    synchronized void release(Reference reference) {
        Shared shared = open.get(reference.key());
        if (shared != null && --shared.references == 0) {
            open.remove(reference.key());
            shared.metadata.clear();
        }
    }
}
