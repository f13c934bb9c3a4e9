package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.op;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.RangeRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The records that a read needs do not grow with the history. */
class ReadCostTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void rangeAtTheLatestRevisionReadsNoDeletedKey() throws Exception {
        replica.putKeys("job/", 200);
        replica.apply(delete("job/"), put("job/me", ""));

        assertThat(replica.readsOf(get("job/"))).isOne();
    }

    @Test
    void deletedKeysDoNotCountAgainstTheReadLimitOfAWrite() throws Exception {
        replica.putKeys("job/", 4_000);
        replica.apply(delete("job/"));

        replica.apply(txn(put("job/me", "x")).addAllSuccess(Collections.nCopies(127, op(get("job/")))));

        assertThat(describe(replica.range(all()))).containsExactly("job/me=x");
    }

    @Test
    void anyPastVersionIsFoundInAFewReads() throws Exception {
        for (int revision = 2; revision < 100; revision++) {
            replica.apply(txn(put("a", "v" + revision), put("a\0", "other")));
        }

        for (int revision = 2; revision < 100; revision++) {
            RangeRequest.Builder past = get("a").setRevision(revision);
            assertThat(describe(replica.range(past))).containsExactly("a=v" + revision);
            assertThat(replica.readsOf(past)).isLessThanOrEqualTo(VersionIndex.INTERVAL + 3);
        }
    }

    @Test
    void pastOfAKeyThatIsOftenDeletedIsFoundInAFewReads() throws Exception {
        for (int i = 0; i < 50; i++) {
            replica.apply(put("a", "v" + i), delete("a"));
        }

        assertThat(describe(replica.range(get("a").setRevision(2)))).containsExactly("a=v0");
        assertThat(replica.readsOf(get("a").setRevision(2))).isLessThan(VersionIndex.INTERVAL);
    }

    @Test
    void compactionDeletesTheVersionIndex() throws Exception {
        for (int i = 1; i <= 60; i++) {
            replica.apply(i % 20 == 0 ? delete("a") : put("a", "x"));
        }
        replica.apply(put("b", "x"));
        replica.apply(compact(replica.revision()));
        replica.collectGarbage();

        assertThat(replica.records())
                .as("the state, and the head and change of b")
                .hasSize(3);
    }
}
