package kvstore.cluster.hosting;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReadIndexRequest;

/** A blocking ReadIndex barrier for a replica of the cluster's first group, in any role. */
final class ReadBarrier {
    private ReadBarrier() {}

    /** Blocks until the replica has applied every entry that was committed before the call, for a few seconds at most. */
    static void pass(GroupMember metadata) throws IOException {
        Duration timeout = metadata.timing().unreachableTimeout();
        try {
            CompletableFuture<Void> applied =
                    metadata.leads() ? metadata.fresh() : metadata.reach(readIndex(metadata, timeout));
            applied.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading the cluster metadata", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("this node has not caught up with the cluster metadata yet", e);
        }
    }

    private static long readIndex(GroupMember metadata, Duration timeout) throws IOException {
        Member leader = metadata.leader()
                .orElseThrow(() -> new IOException("this node knows no leader of the cluster metadata"));
        try (PeerClient client = new PeerClient(leader, metadata.contacts())) {
            return client.readIndex(
                            ReadIndexRequest.newBuilder()
                                    .setGroup(metadata.group())
                                    .setForwarded(true)
                                    .build(),
                            timeout)
                    .getIndex();
        }
    }
}
