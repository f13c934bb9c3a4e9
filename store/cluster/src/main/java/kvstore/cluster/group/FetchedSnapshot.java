package kvstore.cluster.group;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.Progress;
import org.jspecify.annotations.Nullable;

/**
 * Holds a snapshot fetched from another member until it replaces the local store. Thread-safe; fetches are serialized.
 */
final class FetchedSnapshot implements Closeable {
    private final StateDirectories directories;
    private final StoreOptions options;

    /**
     * Held during a transfer. Separate from this object's monitor, so that other callers do not wait for the transfer.
     */
    private final Object fetching = new Object();

    private final CompletableFuture<?> closing = new CompletableFuture<>();

    /** The snapshot that has been fetched but not yet installed. */
    private @Nullable GroupStore store;

    FetchedSnapshot(StateDirectories directories, StoreOptions options) {
        this.directories = directories;
        this.options = options;
    }

    /** Stages and verifies a snapshot, which a restart discards until {@link #keep} is called. */
    Progress fetch(StateSource source, Member from, long minIndex) throws IOException {
        synchronized (fetching) {
            requireOpen();
            Path staged = createTarget();
            source.fetch(from, staged, closing);
            try (GroupStore snapshot = GroupStore.open(staged, options.withoutCompaction())) {
                long index = snapshot.progress().getIndex();
                if (index < minIndex) {
                    throw new IOException(
                            "the snapshot ends at entry " + index + ", but must include entry " + minIndex);
                }
                StoreIntegrity.of(snapshot).verifyTables(); // the transfer's checksums cover only the network
                return snapshot.progress();
            } catch (CorruptionException e) {
                directories.discardNext();
                throw new IOException("node " + from.getId() + " sent a corrupt snapshot: " + e.getMessage(), e);
            }
        }
    }

    /** Steps that use a fetched snapshot. */
    @FunctionalInterface
    interface Steps {
        void run() throws IOException;
    }

    /** Runs steps that {@link #close} waits for, and then deletes a snapshot that they have staged but not kept. */
    void whileOpen(Steps steps) throws IOException {
        synchronized (fetching) {
            requireOpen();
            try {
                steps.run();
            } finally {
                directories.discardNext();
            }
        }
    }

    private Path createTarget() throws SnapshotWriteException {
        try {
            return directories.beginNext();
        } catch (IOException e) {
            throw new SnapshotWriteException(e);
        }
    }

    /** Durably makes the staged snapshot the newest store. */
    synchronized void keep() throws IOException {
        requireOpen();
        closeUnused();
        store = GroupStore.open(directories.adoptNext(), options);
    }

    /** As {@link StateDirectories#revertTo}. The kept store must be closed. */
    void revertTo(Path previous) throws IOException {
        directories.revertTo(previous);
    }

    void requireOpen() throws IOException {
        if (closing.isDone()) {
            throw new IOException("this node is stopping");
        }
    }

    /** Returns the fetched store, which the caller must close, or {@code null} if there is none. */
    synchronized @Nullable GroupStore take() {
        GroupStore taken = store;
        store = null;
        return taken;
    }

    private void closeUnused() throws IOException {
        GroupStore unused = take();
        if (unused != null) {
            unused.close();
        }
    }

    /** Cancels any transfer and waits for it, so that it writes nothing to the group's directory afterwards. */
    @Override
    public void close() throws IOException {
        closing.complete(null);
        synchronized (fetching) {
            closeUnused();
        }
    }
}
