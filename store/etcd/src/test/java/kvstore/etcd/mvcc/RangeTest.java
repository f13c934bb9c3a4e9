package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Reads of the present and the past. */
class RangeTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void currentReadSeesTheLatestVersion() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"));

        assertThat(describe(replica.range(get("a")))).containsExactly("a=2");
    }

    @Test
    void pastReadFollowsTheChainAsFarAsNeeded() throws Exception {
        replica.apply(put("a", "1"), put("b", "1"), put("a", "2"), put("a", "3"));

        assertThat(describe(replica.range(get("a").setRevision(3)))).containsExactly("a=1");
    }

    @Test
    void pastReadIncludesTheChangeOfItsOwnRevision() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"), put("a", "3"));

        assertThat(describe(replica.range(get("a").setRevision(3)))).containsExactly("a=2");
    }

    @Test
    void keyIsAbsentBeforeItsCreationAndBetweenItsLives() throws Exception {
        replica.apply(put("a", "1"), delete("a"), put("a", "2"));

        assertThat(describe(replica.range(get("a").setRevision(1)))).isEmpty();
        assertThat(describe(replica.range(get("a").setRevision(2)))).containsExactly("a=1");
        assertThat(describe(replica.range(get("a").setRevision(3)))).isEmpty();
    }

    @Test
    void pagesOfAListShowOneRevisionAndCountTheRest() throws Exception {
        replica.apply(txn(put("p/1", "x"), put("p/2", "x"), put("p/3", "x"), put("p/4", "x")));
        RangeResponse first = replica.range(get("p/").setLimit(2));
        replica.apply(delete("p/3"), put("p/5", "x"), put("p/6", "x"));

        RangeResponse second =
                replica.range(get("p/").setKey(bytes("p/2\0")).setLimit(2).setRevision(2));

        assertThat(List.of(first.getCount(), second.getCount())).containsExactly(4L, 2L);
        assertThat(describe(second)).containsExactly("p/3=x", "p/4=x");
        assertThat(second.getMore()).isFalse();
    }

    @Test
    void laterPageDoesNotCountTheRestAgain() throws Exception {
        for (int i = 100; i < 200; i++) {
            replica.apply(put("p/" + i, ""));
        }
        CountCache counts = new CountCache();
        replica.read(
                Budget.UNLIMITED,
                keys -> RangeQuery.run(keys, get("p/").setLimit(2).build(), counts));
        AtomicInteger reads = new AtomicInteger();
        Budget counting = new Budget() {
            @Override
            public void hold(long bytes) {}

            @Override
            public void read(int bytes) {
                reads.incrementAndGet();
            }
        };

        RangeRequest next = get("p/").setKey(bytes("p/101\0")).setLimit(2).build();
        long count = replica.read(counting, keys -> RangeQuery.run(keys, next, counts))
                .getCount();

        assertThat(count).isEqualTo(98);
        assertThat(reads).hasValue(3);
    }

    @Test
    void keyOfTheMaximumSizeIsNotConfusedWithALongerOne() throws Exception {
        String longest = "k".repeat(EtcdLimits.MAX_KEY_BYTES);
        replica.apply(put(longest, "1"));

        assertThat(replica.range(get(longest)).getCount()).isOne();
        assertThat(replica.range(get(longest.repeat(4))).getCount()).isZero();
    }

    @Test
    void longChainOfVersionsDoesNotOverflowTheStack() throws Exception {
        KeyVersion found = replica.read(Budget.UNLIMITED, keys -> {
            // Builds the chain in memory, because so many log entries would take seconds.
            KeyVersion head = KeyVersion.getDefaultInstance();
            for (int revision = 1; revision <= TestData.LONG_RUN; revision++) {
                KeyVersion next = KeyVersion.newBuilder()
                        .setCreateRevision(1)
                        .setModRevision(revision)
                        .setVersion(revision)
                        .build();
                KeyChange change = KeyChange.newBuilder()
                        .setKey(bytes("a"))
                        .setPrevious(head)
                        .setCurrent(next)
                        .build();
                keys.records().put(StoredKeys.change(next), change.toByteArray());
                head = next;
            }
            return keys.versionAt(head, 1);
        });

        assertThat(found.getModRevision()).isEqualTo(1);
    }
}
