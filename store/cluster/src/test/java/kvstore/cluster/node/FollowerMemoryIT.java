package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.WriteBatch;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.ratis.RatisInternals;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** P17: a follower that cannot apply or purge its log stops accepting entries, instead of running out of heap. */
@LongTest
@Timeout(300)
class FollowerMemoryIT extends ShardFixture {
    private static final byte[] KEY = {'k', '1'};

    /** Allows for 8 unapplied entries and 51 unpurged ones. */
    private static final long HEAP_BYTES = 256 << 10;

    private static final int WRITES = 100;

    private final CompletableFuture<Boolean> recovered = new CompletableFuture<>();
    private final AtomicBoolean faulty = new AtomicBoolean();

    @AfterEach
    void recoverDisk() {
        faulty.set(false);
        recovered.complete(true);
    }

    @Test
    void followerWhoseStoreHangsDeclinesEntriesUntilItRecovers() throws Exception {
        GroupMember follower = followerWith(recovered::join);

        assertFallsBehindAndCatchesUp(follower);
    }

    @Test
    void followerThatCorruptionHasStalledDeclinesEntriesUntilItIsRepaired() throws Exception {
        GroupMember follower = followerWith(() -> {
            throw new IOException("Input/output error");
        });
        Eventually.isTrue(() -> follower.health() == ReplicaHealth.STALLED);

        assertFallsBehindAndCatchesUp(follower);
    }

    /** Returns a follower that meets a fault while it applies an entry: a put with a TTL reads the previous deadline. */
    private GroupMember followerWith(InterceptedReads.Hook fault) throws Exception {
        start(3);
        String name = cluster.follower();
        awaitLeader(member(name));
        cluster.stop(name);
        cluster.start(name, TestCluster.options().withBlockCacheBytes(0).withDisk(new InterceptedReads(() -> {
            if (faulty.get()) {
                fault.beforeRead();
            }
        })));
        RatisInternals.assumeHeap(member(name), HEAP_BYTES);
        awaitLeader(member(name));
        faulty.set(true);
        try (KvClient client = cluster.client(cluster.leader())) {
            client.write(new WriteBatch().put(KEY, KEY, Duration.ofHours(1)));
        }
        return member(name);
    }

    private void assertFallsBehindAndCatchesUp(GroupMember follower) throws Exception {
        GroupMember leader = member(cluster.leader());
        long before = leader.lastIndex();
        writeEntries(leader);
        Eventually.isTrue(() -> follower.committed() >= before);
        awaitPeriodicTasks(cluster.node(cluster.leader()).groups().first());
        long accepted = follower.lastIndex();

        writeEntries(leader);
        awaitPeriodicTasks(cluster.node(cluster.leader()).groups().first());

        assertThat(follower.lastIndex()).isEqualTo(accepted);
        recoverDisk();

        awaitLeader(follower);
    }

    private static void writeEntries(GroupMember leader) throws IOException {
        for (int i = 0; i < WRITES; i++) {
            leader.writeNothing();
        }
    }

    private void awaitLeader(GroupMember follower) throws Exception {
        long committed = member(cluster.leader()).committed();
        Eventually.isTrue(() -> follower.applied() >= committed);
    }

    private GroupMember member(String node) {
        return cluster.node(node).groups().first().member();
    }
}
