package kvstore.production.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.BackUpRequest;
import kvstore.cluster.v1.KnownFile;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The download of one replica's checkpoint, in separate steps so that a backup can take the checkpoints of all shards
 * before it transfers any: {@link #prepare}, {@link #takeCheckpoints}, {@link #transfer}.
 *
 * <p><b>Errors.</b> A failure of the backup target is an {@link UncheckedIOException}, because trying another replica
 * would not help.
 */
final class Download implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Download.class);

    private final String group;
    private final String node;
    private final NodeClient source;
    private final StagingArea files;
    private final BackUpRequest.Builder request = BackUpRequest.newBuilder();
    private final Map<String, Backup.StoredFile> known = new HashMap<>();
    private long readIndex;
    private NodeClient.@Nullable Checkpoint checkpoint;

    Download(String group, NodeStatus replica, Login login, StagingArea files) {
        this.group = group;
        this.node = replica.getNode();
        this.source = new NodeClient(replica.getAddress(), login);
        this.files = files;
    }

    String group() {
        return group;
    }

    /** Returns the id of the source node. */
    String node() {
        return node;
    }

    /**
     * Connects, and obtains the read index, which makes the checkpoint include every acknowledged write.
     *
     * @param earlier files of an earlier backup; the node skips the tables among them that are still stored
     */
    void prepare(List<Backup.StoredFile> earlier) throws ReplicaException {
        try {
            readIndex = source.readIndex(group);
        } catch (IOException | IllegalArgumentException e) {
            throw failure(e);
        }
        for (Backup.StoredFile file : earlier) {
            if (file.isTable()) {
                fingerprint(file).ifPresent(table -> {
                    known.put(file.name(), file);
                    request.addKnown(table);
                });
            }
        }
    }

    private Optional<KnownFile> fingerprint(Backup.StoredFile table) {
        try {
            Path stored = files.find(table.sha256());
            return files.disk().exists(stored)
                    ? Optional.of(NodeClient.knownFile(table.name(), stored, files.disk()))
                    : Optional.empty();
        } catch (NoSuchFileException prunedMeanwhile) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Takes the checkpoints of several replicas concurrently, and discards their previous ones.
     *
     * @param indexes by group, a log index that the checkpoint must include in addition to the read index
     */
    static void takeCheckpoints(List<Download> downloads, Map<String, Long> indexes) throws ReplicaException {
        downloads.forEach(download -> download.start(indexes.getOrDefault(download.group, 0L)));
        for (Download download : downloads) {
            try {
                Objects.requireNonNull(download.checkpoint).await();
            } catch (IOException | IllegalArgumentException e) {
                throw download.failure(e);
            }
        }
    }

    private void start(long index) {
        discardCheckpoint();
        checkpoint = source.checkpoint(
                request.setGroup(group).setIndex(Math.max(readIndex, index)).build());
    }

    /** Makes the node delete its checkpoint, if it has taken one. */
    void discardCheckpoint() {
        if (checkpoint != null) {
            checkpoint.discard();
            checkpoint = null;
        }
    }

    /** Receives the checkpoint and returns all of its files, including those that were already stored. */
    List<Backup.StoredFile> transfer() throws ReplicaException {
        try (CheckpointReceiver arrival = new CheckpointReceiver(files, known)) {
            Objects.requireNonNull(checkpoint).transferTo(arrival);
            return arrival.stored();
        } catch (CorruptionException e) {
            String corrupt =
                    NodeName.of(node) + " sent corrupt data; replace that node, for instance with 'kv cluster replace'";
            LOG.warn("{}", corrupt); // the backup may still succeed from another replica
            throw failure(new IOException(corrupt, e));
        } catch (IOException | IllegalArgumentException e) {
            throw failure(e);
        }
    }

    /** Attributes a failure to this replica. */
    ReplicaException failure(Exception cause) {
        return new ReplicaException(group, node, cause);
    }

    /** Cancels the download if it is unfinished; the node then deletes its checkpoint. */
    @Override
    public void close() {
        source.close();
    }
}
