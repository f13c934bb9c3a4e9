package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.etcd.testing.LocalReplica;
import org.junit.jupiter.api.Test;

/** The etcd key space stays in the first group when a cluster is sharded. */
class ShardingTest {
    @Test
    void newShardHasNoRecordOfTheEtcdApi() throws IOException {
        try (LocalReplica replica = new LocalReplica()) {
            replica.apply(grant(1, 2), put("a", "1").setLease(1));

            replica.store().become(PlacedGroup.newBuilder().setSlots(2_048).build());
            replica.restart();
            replica.tick(10_000);

            assertThat(replica.records()).isEmpty();
            assertThat(replica.store().extension().isActive()).isFalse();
        }
    }
}
