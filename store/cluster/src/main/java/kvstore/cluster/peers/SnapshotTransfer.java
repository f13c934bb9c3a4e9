package kvstore.cluster.peers;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.SnapshotWriteException;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.FetchStateRequest;
import kvstore.cluster.v1.KnownFile;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.StateChunk;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.net.Login;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams a snapshot of a group's store from one node to another, file by file, with a checksum per file. */
public final class SnapshotTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfer.class);
    private static final int CHUNK_BYTES = 256 << 10;
    private static final String CHECKPOINT_PREFIX = "copy-";

    private SnapshotTransfer() {}

    /**
     * Sends a checkpoint of the current state while the node keeps serving.
     *
     * @param scratch a directory on the store's file system, for the temporary checkpoint
     * @param known the files that the receiver already has, of which only the names are sent
     */
    public static void send(
            GroupMember member, Path scratch, Disk disk, List<KnownFile> known, PacedReceiver<StateChunk> receiver)
            throws IOException, InterruptedException {
        Path copy = scratch.resolve(CHECKPOINT_PREFIX + UUID.randomUUID());
        try {
            StoreIntegrity integrity = member.use(store -> {
                store.copyTo(copy);
                return StoreIntegrity.of(store);
            });
            Set<KnownFile> there = Set.copyOf(known);
            List<String> names = disk.list(copy);
            long totalBytes = 0;
            for (String name : names) {
                totalBytes += disk.size(copy.resolve(name));
            }
            for (String name : names) {
                Path file = copy.resolve(name);
                if (there.contains(PeerClient.knownFile(name, file, disk))) {
                    receiver.send(
                            StateChunk.newBuilder().setFile(name).setKnown(true).build());
                } else {
                    if (FileNames.tableNumber(name).isPresent()) {
                        integrity.verifyLink(file);
                    }
                    sendFile(disk, file, name, totalBytes, receiver);
                }
            }
            receiver.send(StateChunk.newBuilder().setEnd(true).build());
        } finally {
            Directories.remove(disk, copy);
        }
    }

    /** Deletes the checkpoints that a crash during {@link #send} has left. Call before the first transfer. */
    public static void removeAbandonedCheckpoints(Path scratch, Disk disk) throws IOException {
        for (String name : disk.list(scratch)) {
            if (name.startsWith(CHECKPOINT_PREFIX)) {
                Directories.remove(disk, scratch.resolve(name));
            }
        }
    }

    private static void sendFile(Disk disk, Path path, String name, long totalBytes, PacedReceiver<StateChunk> receiver)
            throws IOException, InterruptedException {
        CRC32C checksum = new CRC32C();
        try (ReadFile file = disk.openRead(path)) {
            long size = file.size();
            long at = 0;
            do {
                byte[] bytes = new byte[(int) Math.min(CHUNK_BYTES, size - at)];
                file.read(at, bytes, 0, bytes.length);
                checksum.update(bytes, 0, bytes.length);
                StateChunk.Builder chunk = StateChunk.newBuilder().setContent(UnsafeByteOperations.unsafeWrap(bytes));
                if (at == 0) {
                    chunk.setFile(name).setTotalBytes(totalBytes);
                }
                at += bytes.length;
                if (at == size) {
                    chunk.setCrc32C((int) checksum.getValue());
                }
                receiver.send(chunk.build());
            } while (at < size);
        }
    }

    /**
     * Fetches a snapshot into an empty directory and makes it durable.
     *
     * @param cancelled aborts the transfer with an exception when it completes
     */
    public static void fetch(
            Member from, Login login, String group, Path target, Disk disk, CompletableFuture<?> cancelled)
            throws IOException {
        fetch(from, new Contacts(login), group, target, disk, cancelled, Duration.ZERO, () -> false);
    }

    /**
     * Fetches a snapshot, and fails early if the transfer stalls while another node could send one.
     *
     * @param stallTimeout how long the sender may send nothing while {@code hasOtherSource} is true
     * @throws InsufficientSpaceException if the snapshot does not fit on the disk; the caller must delete the files
     */
    public static void fetch(
            Member from,
            Contacts contacts,
            String group,
            Path target,
            Disk disk,
            CompletableFuture<?> cancelled,
            Duration stallTimeout,
            BooleanSupplier hasOtherSource)
            throws IOException {
        ManagedChannel channel = Neighbour.channelTo(from, contacts.login());
        var _ = cancelled.thenRun(channel::shutdownNow);
        StallDetector stall = StallDetector.start(stallTimeout, hasOtherSource, channel::shutdownNow);
        try (stall) {
            Iterator<StateChunk> chunks = NodeGrpc.newBlockingStub(channel)
                    .fetchState(FetchStateRequest.newBuilder().setGroup(group).build());
            try {
                receive(() -> stall.await(chunks::next), target, disk);
            } finally {
                channel.shutdownNow();
                drain(chunks);
            }
        } catch (StatusRuntimeException e) {
            String reason = stall.hasStalled() ? "it stopped sending" : e.getMessage();
            throw new IOException(
                    "node " + from.getId() + " at " + from.getAddress() + " did not send a complete snapshot: "
                            + reason,
                    e);
        } catch (InsufficientSpaceException e) {
            throw e;
        } catch (IOException e) {
            throw new SnapshotWriteException(e);
        } finally {
            channel.shutdownNow();
        }
    }

    /** Releases the buffers of a canceled stream, which gRPC does only on the thread that iterates over it. */
    public static void drain(Iterator<StateChunk> canceled) {
        try {
            canceled.forEachRemaining(chunk -> {});
        } catch (StatusRuntimeException e) {
            LOG.debug("a canceled snapshot stream has ended", e);
        }
    }

    /**
     * Throws {@link IOException} only for local disk errors and lack of space. Sender and network errors are a {@link
     * StatusRuntimeException}.
     */
    private static void receive(Supplier<StateChunk> chunks, Path target, Disk disk) throws IOException {
        SnapshotSpace space = new SnapshotSpace(target, disk);
        for (StateChunk chunk = chunks.get(); !chunk.getEnd(); chunk = chunks.get()) {
            receiveFile(chunk, chunks, target, disk, space);
        }
        disk.forceDirectory(target);
    }

    private static void receiveFile(
            StateChunk first, Supplier<StateChunk> more, Path target, Disk disk, SnapshotSpace space)
            throws IOException {
        String name = first.getFile();
        if (!name.matches("[A-Za-z0-9_.-]+") || name.startsWith(".")) {
            throw unusable("the snapshot contains an invalid file name: " + name);
        }
        space.admit(first);
        CRC32C checksum = new CRC32C();
        try (AppendFile file = disk.create(target.resolve(name))) {
            StateChunk chunk = first;
            append(chunk.getContent(), file, checksum);
            while (!chunk.hasCrc32C()) {
                chunk = more.get();
                space.admit(chunk);
                append(chunk.getContent(), file, checksum);
            }
            if (chunk.getCrc32C() != (int) checksum.getValue()) {
                throw unusable("the snapshot file " + name + " was corrupted in transit");
            }
            file.force();
        }
    }

    private static StatusRuntimeException unusable(String why) {
        return Status.DATA_LOSS.withDescription(why).asRuntimeException();
    }

    private static void append(ByteString content, AppendFile file, CRC32C checksum) throws IOException {
        byte[] bytes = content.toByteArray();
        checksum.update(bytes, 0, bytes.length);
        file.append(bytes, 0, bytes.length);
    }
}
