package kvstore.schedules;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import kvstore.ConflictException;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.ServedStore;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/** Sends reads, writes and commits to a {@link ServedStore} as protocol messages, without a connection. */
final class ServerAdapter extends ForwardingStore {
    private final ServedStore server;
    private final Set<Long> putVersions = new TreeSet<>();

    ServerAdapter(KeyValueStore store, ServedStore server) {
        super(store);
        this.server = server;
    }

    /** Returns the versions of the acknowledged puts. */
    Set<Long> putVersions() {
        return putVersions;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        Found found = send(Request.newBuilder().setGet(Get.newBuilder().setKey(ByteString.copyFrom(key))))
                .getFound();
        return found.hasValue() ? found.getValue().toByteArray() : null;
    }

    @Override
    public Snapshot snapshot() {
        return server.snapshot(false).join();
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        write(new WriteBatch().put(key, value));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        write(new WriteBatch().delete(key));
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        commit(encode(batch));
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        Write.Builder write = encode(batch)
                .setReadPoint(
                        ((VersionedSnapshot) reads.snapshot()).readPoints().get(0));
        reads.reads().forEach(read -> write.addConditions(ReadConditions.of(read)));
        commit(write);
    }

    private void commit(Write.Builder write) throws IOException {
        Written written = send(Request.newBuilder().setWrite(write)).getWritten();
        if (written.getRefusedCondition() > 0) {
            throw new ConflictException(KeyRange.all());
        }
        if (write.getChanges(0).getKind() == Change.Kind.PUT) {
            putVersions.add(written.getVersion());
        }
    }

    private static Write.Builder encode(WriteBatch batch) {
        Write.Builder write = Write.newBuilder();
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            Change.Builder change = Change.newBuilder().setKey(ByteString.copyFrom(operation.key()));
            if (operation.isDelete()) {
                change.setKind(Change.Kind.DELETE);
            } else if (ExpiringValue.is(operation.value(), 0, operation.valueLength())) {
                change.setValue(ByteString.copyFrom(operation.value()).substring(ExpiringValue.HEADER_BYTES))
                        .setDeadlineMillis(ExpiringValue.deadline(operation.value(), 0));
            } else {
                change.setValue(ByteString.copyFrom(operation.value()));
            }
            write.addChanges(change);
        }
        return write;
    }

    private Reply send(Request.Builder request) throws IOException {
        CompletableFuture<Reply> pending = new CompletableFuture<>();
        server.ask(List.of(request.build()), pending::complete);
        Reply reply = pending.join();
        if (reply.hasFailure()) {
            throw new IOException("the server rejected a request: " + reply.getFailure());
        }
        return reply;
    }
}
