package kvstore.cluster.group;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.v1.Member;

/** Fetches a snapshot of the group's store from another member. */
@FunctionalInterface
public interface StateSource {
    /**
     * Blocks until all files of the snapshot are durable. This may include waiting for free disk space.
     *
     * @param directory an empty target directory
     * @param cancelled completes when the snapshot is no longer needed; the call must then end promptly
     * @throws SnapshotWriteException if the local disk fails
     */
    void fetch(Member from, Path directory, CompletableFuture<?> cancelled) throws IOException;
}
