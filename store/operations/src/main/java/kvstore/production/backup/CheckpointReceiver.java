package kvstore.production.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.CorruptionException;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.StateChunk;
import org.jspecify.annotations.Nullable;

/**
 * Receives the checkpoint files that a node streams for one shard.
 *
 * <p><b>Errors.</b> A failure of the backup target is an {@link UncheckedIOException}, because trying another replica
 * would not help.
 */
final class CheckpointReceiver implements NodeClient.CopyReceiver, Closeable {
    private final StagingArea files;
    private final Map<String, Backup.StoredFile> known;
    private final List<Backup.StoredFile> stored = new ArrayList<>();
    private @Nullable IncomingFile arriving;

    /** @param known the files, by name, that the node was allowed to skip because they are already stored */
    CheckpointReceiver(StagingArea files, Map<String, Backup.StoredFile> known) {
        this.files = files;
        this.known = known;
    }

    @Override
    public void take(StateChunk piece) throws IOException {
        if (piece.getKnown()) {
            Backup.StoredFile here = known.get(piece.getFile());
            if (here == null) {
                throw new IOException("the node has left out " + piece.getFile() + ", which is not in the backup");
            }
            stored.add(here);
            return;
        }
        try {
            write(piece);
        } catch (CorruptionException e) {
            throw e; // another replica may be intact
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(StateChunk piece) throws IOException {
        IncomingFile file = arriving;
        if (file == null) {
            file = files.begin(piece.getFile());
            arriving = file;
        }
        file.append(piece.getContent());
        if (piece.hasCrc32C()) {
            if (!file.has(piece.getCrc32C())) {
                throw new IOException("a file was corrupted in transit to the backup; try again");
            }
            stored.add(files.add(file));
            arriving = null;
        }
    }

    /** Returns all files of the shard, including the skipped ones. */
    List<Backup.StoredFile> stored() {
        return List.copyOf(stored);
    }

    @Override
    public void close() throws IOException {
        if (arriving != null) {
            arriving.close();
        }
    }
}
