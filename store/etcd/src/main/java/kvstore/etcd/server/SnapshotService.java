package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.snapshot.SnapshotWriter;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.SnapshotRequest;
import kvstore.etcd.v3.SnapshotResponse;
import kvstore.net.Audit;
import kvstore.net.link.Callbacks;
import kvstore.net.link.LimitLog;
import kvstore.net.link.Workers;

/**
 * The {@code Snapshot} call of the {@code Maintenance} service. It is a serializable read, so it needs no quorum. Each
 * transfer has a thread, which encodes the file from one snapshot of the store as fast as the client reads it.
 */
final class SnapshotService implements Closeable {
    /** The etcd release whose file format is written. */
    private static final String FORMAT_VERSION = "3.5.0";

    /** Bounds the memory, because a transfer holds only a few values at a time. */
    static final int MAX_TRANSFERS = 4;

    private static final int CHUNK_BYTES = 64 << 10;

    /** A transfer keeps the store from deleting obsolete data, so a client must not stall it indefinitely. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    private final Backend backend;
    private final LimitLog log;
    private final ExecutorService threads = Workers.atMost(MAX_TRANSFERS, "kv-etcd-snapshot");

    SnapshotService(Backend backend, LimitLog log) {
        this.backend = backend;
        this.log = log;
    }

    void addTo(Dispatcher methods) {
        methods.add(MaintenanceGrpc.getSnapshotMethod(), Transfer::new);
    }

    /** One call. As a budget, it aborts the scan when the call has ended. */
    private final class Transfer implements Call.Handler<SnapshotRequest>, Budget {
        private final Call<SnapshotResponse> call;

        /** Released when the client can take another chunk, or the call has ended. */
        private final Semaphore mayContinue = new Semaphore(0);

        // Confined to the call's thread.
        private boolean hasRequest;
        private boolean awaitsClient;

        // Confined to the transfer's thread.
        private boolean hasSent;

        Transfer(Call<SnapshotResponse> call) {
            this.call = call;
            Callbacks.whenDone(call.ended(), (none, failure) -> mayContinue.release());
        }

        @Override
        public void onRequest(SnapshotRequest request) {
            hasRequest = true;
            call.checkRead(KeySpan.ALL);
            call.when(backend.awaitReadable(false), readable -> {
                try {
                    threads.execute(this::run);
                } catch (RejectedExecutionException busy) {
                    log.warn("an etcd snapshot was rejected, because {} are being sent", MAX_TRANSFERS);
                    call.fail(EtcdError.TOO_MANY_REQUESTS.exception());
                }
            });
        }

        @Override
        public void onHalfClose() {
            if (!hasRequest) {
                throw new EtcdException(Status.Code.INVALID_ARGUMENT, "the call has no request");
            }
        }

        @Override
        public void onReady() {
            if (awaitsClient && call.isReady()) {
                awaitsClient = false;
                mayContinue.release();
            }
        }

        @Override
        public void hold(long bytes) {
            // Each pair is dropped as soon as it is encoded.
        }

        @Override
        public void read(int bytes) {
            checkActive();
        }

        private void checkActive() {
            if (call.ended().isDone() || threads.isShutdown()) {
                throw EtcdError.CANCELED.exception();
            }
        }

        private void run() {
            try {
                long revision = backend.read(this, this::sendFile);
                Audit.act(call.caller(), "Snapshot", "sent revision " + revision);
                call.execute(call::finish);
            } catch (IOException | RuntimeException | Error e) {
                call.execute(() -> call.fail(e));
                Audit.act(call.caller(), "Snapshot", "failed: " + e.getMessage());
            }
        }

        private long sendFile(MvccKeys keys) throws IOException {
            if (hasSent) { // the backend repeats a read if the store is replaced
                throw new EtcdException(
                        Status.Code.UNAVAILABLE,
                        "etcdserver: this node has replaced its data with the leader's; take the snapshot again");
            }
            SnapshotWriter file = new SnapshotWriter(keys);
            OutputStream out = new BufferedOutputStream(new Chunks(keys.revision(), file.databaseBytes()), CHUNK_BYTES);
            file.writeTo(out);
            out.flush();
            return keys.revision();
        }

        /** Sends a chunk, and blocks until the client can take the next one. */
        private void send(SnapshotResponse.Builder chunk, long revision) throws IOException {
            checkActive();
            hasSent = true;
            call.execute(() -> {
                call.checkRead(KeySpan.ALL); // the user's rights may have been revoked
                call.send(chunk.setHeader(call.header(revision)).build());
                awaitsClient = true;
                onReady();
            });
            try {
                if (!mayContinue.tryAcquire(STALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    throw new EtcdException(
                            Status.Code.DEADLINE_EXCEEDED,
                            "etcdserver: the client has stopped reading; take the snapshot again");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the snapshot was interrupted");
            }
        }

        /** Cuts the file into responses. As in etcd, their remaining bytes do not count the checksum. */
        private final class Chunks extends OutputStream {
            private final long revision;
            private long remaining;

            Chunks(long revision, long databaseBytes) {
                this.revision = revision;
                this.remaining = databaseBytes;
            }

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
                    ByteString blob = ByteString.copyFrom(bytes, offset + sent, Math.min(CHUNK_BYTES, length - sent));
                    remaining = Math.max(0, remaining - blob.size());
                    send(
                            SnapshotResponse.newBuilder()
                                    .setRemainingBytes(remaining)
                                    .setVersion(FORMAT_VERSION)
                                    .setBlob(blob),
                            revision);
                }
            }
        }
    }

    /** Waits for the transfers to release the store. End their calls first. */
    @Override
    public void close() {
        Workers.close(threads);
    }
}
