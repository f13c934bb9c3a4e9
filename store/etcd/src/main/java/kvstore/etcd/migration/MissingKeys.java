package kvstore.etcd.migration;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kvstore.StoreOptions;
import kvstore.base.Reasons;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.BulkReader;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Channels;
import kvstore.net.link.NetworkThread;
import kvstore.production.backup.MissingEntries;
import kvstore.production.backup.StoredBackup;

/**
 * The etcd keys with a prefix in a backup, of which a running cluster gets the missing ones. They are written through
 * its etcd API, with pipelined put-if-absent transactions, so each has a new revision and reaches the watches. A key
 * keeps its lease, and counts as expired if that has ended. So does the key of a released lock or election: its former
 * owner may keep the lease alive, and would never delete the key again.
 *
 * @param prefix empty for all keys
 * @param scratch a directory for small temporary files
 */
public record MissingKeys(StoredBackup backup, ByteString prefix, Path scratch, StoreOptions options) {
    private static final int MAX_IN_FLIGHT = 256;

    /** A node rejects writes that do not fit its memory, instead of queueing them. */
    private static final long MAX_IN_FLIGHT_BYTES = 1 << 20;

    private static final int TIMEOUT_SECONDS = 60;

    /** Returns whether the backup has any etcd key with the prefix. */
    public boolean areInBackup() throws IOException {
        boolean[] found = {false};
        backup.readEtcd(
                scratch, options, store -> found[0] = BulkReader.hasAny(new MvccKeys(store, Budget.UNLIMITED), span()));
        return found[0];
    }

    private KeySpan span() {
        return prefix.isEmpty() ? KeySpan.ALL : KeySpan.prefix(prefix);
    }

    /**
     * Writes the keys that a cluster lacks, and leaves the others unchanged. Can be repeated after a failure.
     *
     * @param url the etcd URL of any node
     */
    public MissingEntries.Result restore(String url, Login login) throws IOException {
        ManagedChannel channel = Channels.toStore(
                Address.parse(url.replaceFirst("^https?://", "")),
                login,
                NetworkThread.ofForwarding().next());
        try {
            Pipeline puts = new Pipeline(KVGrpc.newFutureStub(channel), url);
            backup.readEtcd(
                    scratch,
                    options,
                    store -> BulkReader.liveKeys(new MvccKeys(store, Budget.UNLIMITED), span(), puts::add));
            return puts.finish();
        } finally {
            channel.shutdownNow();
        }
    }

    private static final class Pipeline {
        private final KVGrpc.KVFutureStub cluster;
        private final String url;
        private final Queue<Sent> inFlight = new ArrayDeque<>();
        private long inFlightBytes;
        private long put;
        private long present;
        private long expired;

        private record Sent(Future<TxnResponse> response, int bytes) {}

        Pipeline(KVGrpc.KVFutureStub cluster, String url) {
            this.cluster = cluster;
            this.url = url;
        }

        void add(KeyValue pair) throws IOException {
            TxnRequest.Builder request = TxnRequest.newBuilder();
            request.addCompareBuilder()
                    .setKey(pair.getKey())
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setCreateRevision(0);
            if (!isContender(pair)) {
                request.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(pair.getKey())
                        .setValue(pair.getValue())
                        .setLease(pair.getLease());
            }
            int bytes = pair.getSerializedSize();
            inFlight.add(new Sent(
                    cluster.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS).txn(request.build()), bytes));
            inFlightBytes += bytes;
            while (inFlight.size() >= MAX_IN_FLIGHT || inFlightBytes > MAX_IN_FLIGHT_BYTES) {
                awaitOldest();
            }
        }

        /** The locks and elections of etcd and of its clients name a key after its lease. */
        private static boolean isContender(KeyValue pair) {
            return pair.getLease() != 0
                    && pair.getKey().endsWith(ByteString.copyFromUtf8("/" + Long.toString(pair.getLease(), 16)));
        }

        MissingEntries.Result finish() throws IOException {
            while (!inFlight.isEmpty()) {
                awaitOldest();
            }
            return new MissingEntries.Result(put, present, expired);
        }

        private void awaitOldest() throws IOException {
            Sent oldest = inFlight.remove();
            inFlightBytes -= oldest.bytes;
            try {
                TxnResponse response = oldest.response.get();
                if (!response.getSucceeded()) {
                    present++;
                } else if (response.getResponsesCount() > 0) {
                    put++;
                } else {
                    expired++;
                }
            } catch (ExecutionException e) {
                Status status = Status.fromThrowable(e);
                if (!EtcdError.LEASE_NOT_FOUND.text().equals(status.getDescription())) {
                    throw failure(status, e);
                }
                expired++;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the restore was interrupted");
            }
        }

        private IOException failure(Status status, Exception cause) {
            String reason = status.getCause() == null ? status.getDescription() : Reasons.of(status.getCause());
            String advice = EtcdError.TOO_LARGE.text().equals(reason)
                    ? "run 'kv cluster set etcd-request-size 3MB', and then the same command to resume"
                    : "run the same command again to resume";
            return new IOException(
                    "cannot restore the keys of the etcd API through " + url + " (" + reason + "); " + advice
                            + ", or add --without-etcd",
                    cause);
        }
    }
}
