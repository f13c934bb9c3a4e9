package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.lock;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import kvstore.cluster.ratis.FollowerDisks;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.v3.CampaignRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.StatusRequest;
import kvstore.etcd.v3.StatusResponse;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that cancel a call and retry it, or reconnect to a node that has just restarted. */
@LongTest
class RetryingClientsIT {
    @AutoClose
    private EtcdCluster cluster;

    private EtcdClient leader;
    private EtcdClient follower;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = EtcdCluster.enabled(3, directory);
        leader = cluster.leader().client();
        follower = cluster.follower().client();
        follower.call(grant(1, 600), grant(2, 600), get("any"));
    }

    /** Returns when the server has received all earlier calls and cancellations of a connection. */
    private static void awaitReceived(EtcdClient client) {
        assertThatThrownBy(() -> client.call(get(""))).hasMessageContaining("key is not provided");
    }

    /** Takes more steps through the log than any abandoned call has left. */
    private static void awaitCleanup(EtcdClient client) {
        for (int i = 0; i < 10; i++) {
            client.call(put("other", ""), get("other"));
        }
    }

    /** Starts a campaign with the second lease, and waits until it is in the queue. */
    private static Future<Message> campaign(EtcdClient client, String value) throws Exception {
        Future<Message> call = client.start(CampaignRequest.newBuilder()
                .setName(bytes("job"))
                .setLease(2)
                .setValue(bytes(value))
                .build());
        Eventually.isTrue(() -> describe(client.range(get("job/2"))).contains("job/2=" + value));
        return call;
    }

    @Test
    void holderKeepsItsLockWhenItCancelsARepeatedCall() throws Exception {
        leader.call(lock("job", 1));
        try (FollowerDisks disks = new FollowerDisks()) {
            disks.slowDown(Duration.ofMinutes(1));
            Future<Message> repeated = leader.start(lock("job", 1).build());
            awaitReceived(leader);
            Eventually.isTrue(disks::hasDelayed);
            repeated.cancel(true);
            awaitReceived(leader);
        }
        awaitCleanup(leader);

        assertThat(describe(leader.range(get("job/")))).containsExactly("job/1=");
    }

    @Test
    void lateCleanupKeepsTheKeyOfARetryThatWonOnAnotherNode() throws Exception {
        leader.call(lock("job", 1));
        Future<Message> abandoned = campaign(follower, "");
        cluster.isolate(cluster.follower(), true);
        abandoned.cancel(true);

        leader.call(revoke(1), lock("job", 2));
        cluster.isolate(cluster.follower(), false);
        awaitCleanup(follower);

        assertThat(describe(leader.range(get("job/")))).containsExactly("job/2=");
    }

    @Test
    void lateCleanupKeepsTheKeyOfAnEarlierAttemptThatWon() throws Exception {
        leader.call(lock("job", 1));
        Future<Message> earlier = campaign(leader, "a");
        Future<Message> abandoned = campaign(follower, "b");
        cluster.isolate(cluster.follower(), true);
        abandoned.cancel(true);

        leader.call(revoke(1));
        earlier.get();
        cluster.isolate(cluster.follower(), false);
        awaitCleanup(follower);

        assertThat(describe(leader.range(get("job/")))).containsExactly("job/2=b");
    }

    @Test
    void waiterLeavesTheQueueWhenItsRetryIsCanceledToo() throws Exception {
        leader.call(lock("job", 1));

        List.of(campaign(leader, "a"), campaign(follower, "b")).forEach(call -> call.cancel(true));

        Eventually.isTrue(() -> describe(leader.range(get("job/"))).equals(List.of("job/1=")));
    }

    @Test
    void writeThatIsCanceledWhileTheLeaderIsUnreachableIsDropped() throws Exception {
        cluster.isolate(cluster.follower(), true);
        Future<Message> canceled = follower.start(put("key", "old").build());
        awaitReceived(follower);
        canceled.cancel(true);
        awaitReceived(follower);

        leader.call(put("key", "new"));
        cluster.isolate(cluster.follower(), false);
        awaitCleanup(follower);

        assertThat(describe(leader.range(get("key")))).containsExactly("key=new");
    }

    @Test
    void restartedNodeRespondsOnlyWhenItHasItsFormerRevision() throws Exception {
        follower.call(put("key", "old"), get("key"));
        cluster.flush(cluster.follower());
        leader.call(put("key", "new"));
        long seen = cluster.follower().client().range(get("key")).getHeader().getRevision();

        EtcdCluster.Running restarted = cluster.crashAndRestart(cluster.follower());
        Future<Message> read =
                restarted.client().start(get("key").setSerializable(true).build());
        Future<Message> status = restarted.client().start(StatusRequest.getDefaultInstance());
        awaitReceived(restarted.client());
        cluster.isolate(restarted, false);

        assertThat(describe((RangeResponse) read.get())).containsExactly("key=new");
        assertThat(((StatusResponse) status.get()).getHeader().getRevision()).isEqualTo(seen);
    }

    @Test
    void nodeThatHasCaughtUpServesSerializableReadsWithoutAQuorum() throws Exception {
        follower.call(put("key", "1"), get("key"));

        cluster.isolate(cluster.follower(), true);

        assertThat(describe(follower.range(get("key").setSerializable(true)))).containsExactly("key=1");
    }
}
