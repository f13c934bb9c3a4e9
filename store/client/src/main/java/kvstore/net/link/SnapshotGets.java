package kvstore.net.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.Entry;
import kvstore.Snapshot;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves several gets from one snapshot, for implementations of {@code getAtomically}. */
public final class SnapshotGets {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotGets.class);

    private SnapshotGets() {}

    /**
     * Sends one reply per get, and closes the snapshot.
     *
     * @param workers threads that may block on disk I/O; they never wait for another server
     */
    public static void serve(
            CompletableFuture<Snapshot> opening, List<Request> gets, Executor workers, Consumer<Reply> answer) {
        Callbacks.whenDone(opening, (snapshot, failure) -> {
            if (failure == null) {
                workers.execute(() -> readAndClose(snapshot, gets, answer));
            } else {
                gets.forEach(get -> answer.accept(Failures.reply(get.getId(), Failures.ofRead(failure))));
            }
        });
    }

    private static void readAndClose(Snapshot snapshot, List<Request> gets, Consumer<Reply> answer) {
        List<CompletableFuture<?>> remote = new ArrayList<>();
        for (Request get : gets) {
            try {
                byte[] key = get.getGet().getKey().toByteArray();
                CompletableFuture<@Nullable Entry> found = VersionedSnapshot.findRemote(snapshot, key);
                if (found == null) {
                    send(get, snapshot.find(key), null, answer);
                } else {
                    // The list keeps only these dependent stages, so that it does not retain the values.
                    remote.add(found.handle((entry, failure) -> {
                        send(get, entry, failure, answer);
                        return get;
                    }));
                }
            } catch (IOException | RuntimeException | Error e) {
                send(get, null, e, answer);
            }
        }
        Callbacks.whenDone(
                CompletableFuture.allOf(remote.toArray(CompletableFuture<?>[]::new)),
                (all, failure) -> close(snapshot));
    }

    /** Never throws, so each get has one reply. */
    private static void send(Request get, @Nullable Entry entry, @Nullable Throwable failure, Consumer<Reply> answer) {
        Callbacks.run(() -> answer.accept(failure == null ? reply(get, entry) : failed(get, failure)));
    }

    private static Reply reply(Request get, @Nullable Entry entry) {
        Found found = found(entry, 0);
        return Reply.newBuilder()
                .setId(get.getId())
                .setFound(get.getGet().getWithoutValue() ? withoutValue(found) : found)
                .build();
    }

    /** Never reports {@code UNAVAILABLE}, because a retry of only this get would read another snapshot. */
    private static Reply failed(Request get, Throwable cause) {
        Failure failure = Failures.ofRead(cause);
        boolean lost = failure.getReason() == Reason.UNAVAILABLE;
        return Failures.reply(get.getId(), lost ? Failures.of(Reason.SNAPSHOT_GONE, failure.getMessage()) : failure);
    }

    private static void close(Snapshot snapshot) {
        try {
            snapshot.close();
        } catch (IOException e) {
            LOG.warn("the store may keep old files until it is opened again", e);
        }
    }

    /** Converts an entry, which must not be modified afterwards, to its protocol message. */
    public static Found found(@Nullable Entry entry, long version) {
        if (entry == null) {
            return Found.getDefaultInstance();
        }
        Found.Builder found = Found.newBuilder()
                .setValue(UnsafeByteOperations.unsafeWrap(entry.value()))
                .setVersion(version);
        entry.timeToLive().ifPresent(left -> found.setTtlMillis(left.toMillis()));
        entry.expiry().ifPresent(expiry -> found.setDeadlineMillis(expiry.toEpochMilli()));
        return found.build();
    }

    /** Returns the entry with its value emptied, as {@code Get.without_value} requires. */
    public static Found withoutValue(Found entry) {
        return entry.getValue().isEmpty()
                ? entry
                : entry.toBuilder().setValue(ByteString.EMPTY).build();
    }
}
