package kvstore.cli.shell;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.base.MemoryPlan;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive lines of a script that share a request to a server: writes as one atomic batch, or reads from one snapshot.
 *
 * <p>A batch takes effect at one instant, and ends before the next line starts. So no client can observe the lines out of
 * order, whatever the retries. A cluster would guarantee that only for the pipelined writes of one key.
 *
 * <p>Not for sharded stores: a shard without a quorum would fail the lines of all others, and a snapshot would pause other
 * clients' writes.
 */
final class LineBatch {
    private static final int MAX_LINES = 1000;

    /** Fewer lines run separately, because a snapshot takes several round trips itself. */
    private static final int MIN_LINES = 8;

    /** The sizes of values are unknown in advance, so the heap must hold the largest ones, and a copy of each. */
    private static final int GETS_IN_FLIGHT =
            Math.clamp(MemoryPlan.OF_PROCESS.heapBytes() / (2L * Limits.MAX_VALUE_BYTES), 1, MAX_LINES);

    private final KeyValueStore store;
    private final List<byte[]> lines = new ArrayList<>();
    private final List<KeyOperation> operations = new ArrayList<>();

    /** A batch writes a key only once, so that watchers receive each of its values. */
    private final Set<ByteBuffer> writtenKeys = new HashSet<>();

    /** Receives the value of a read, or {@code null} for a missing key. */
    @FunctionalInterface
    interface Values {
        void accept(int index, byte @Nullable [] value) throws IOException;
    }

    /** @param store must have no shards */
    LineBatch(KeyValueStore store) {
        this.store = store;
    }

    /** Adds a line, unless it has to wait for the lines of this batch. An empty batch accepts any line. */
    boolean tryAdd(byte[] line, KeyOperation operation) {
        boolean fits = lines.isEmpty() || (lines.size() < MAX_LINES && operation.isRead() == isRead());
        if (!fits || !(operation.isRead() || writtenKeys.add(ByteBuffer.wrap(operation.key())))) {
            return false;
        }
        lines.add(line);
        operations.add(operation);
        return true;
    }

    List<byte[]> lines() {
        return lines;
    }

    List<KeyOperation> operations() {
        return operations;
    }

    boolean savesRoundTrips() {
        return lines.size() >= MIN_LINES;
    }

    boolean isRead() {
        return operations.getFirst().isRead();
    }

    /**
     * Writes all lines. Returns {@code false} if none was applied; run them separately to find the ones that fail.
     *
     * @throws IOException if the outcome is unknown, so that the lines must not be run again
     */
    boolean tryWrite() throws IOException {
        try {
            WriteBatch batch = new WriteBatch();
            for (KeyOperation operation : operations) {
                if (operation.kind() == KeyOperation.Kind.PUT) {
                    batch.put(operation.key(), Objects.requireNonNull(operation.value()));
                } else {
                    batch.delete(operation.key());
                }
            }
            store.write(batch);
            return true;
        } catch (IOException | RuntimeException e) {
            if (provesUnapplied(e)) {
                return false;
            }
            throw e;
        }
    }

    private static boolean provesUnapplied(Exception failure) {
        return switch (failure) {
            case IllegalArgumentException _, UnsupportedOperationException _ -> true;
            case ConnectionLostException lost -> !lost.sent();
            case RefusedException refused ->
                Set.of(Reason.UNAVAILABLE, Reason.DENIED, Reason.DISK_FULL).contains(refused.reason());
            default -> false;
        };
    }

    /** Passes the values of all lines to a receiver, in order. */
    void read(Values values) throws IOException {
        try (Snapshot snapshot = store.snapshot()) {
            for (int from = 0; from < operations.size(); from += GETS_IN_FLIGHT) {
                List<KeyOperation> some = operations.subList(from, Math.min(from + GETS_IN_FLIGHT, operations.size()));
                int index = from;
                for (byte[] value :
                        snapshot.getAll(some.stream().map(KeyOperation::key).toList())) {
                    values.accept(index++, value);
                }
            }
        }
    }

    void clear() {
        lines.clear();
        operations.clear();
        writtenKeys.clear();
    }
}
