package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.testing.LocalReplica;
import org.junit.jupiter.api.Test;

class ServedRevisionTest {
    @Test
    void revisionIncludesAWriteThatWasReadBeforeItWasPublished() throws Exception {
        ServedRevision revision = new ServedRevision(() -> 1);
        try (LocalReplica replica = new LocalReplica()) {
            replica.apply(put("a", "1"));

            long seen = replica.read(Budget.UNLIMITED, keys -> {
                revision.advanceTo(keys);
                return keys.revision();
            });

            assertThat(revision.get()).isEqualTo(seen).isEqualTo(2);
        }
    }
}
