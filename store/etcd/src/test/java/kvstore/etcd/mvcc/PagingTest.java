package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The size and the count of a list's pages. */
class PagingTest {
    private static final int KEYS_THAT_FIT = 40;
    private static final String VALUE = "v".repeat(1_000);

    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    private final CountCache counts = new CountCache();
    private int reads;

    private final Budget budget = new Budget() {
        @Override
        public void hold(long bytes) {}

        @Override
        public long capacity() {
            return (long) KEYS_THAT_FIT * (OBJECT_BYTES + "p/100".length() + VALUE.length());
        }

        @Override
        public void read(int bytes) {
            reads++;
        }
    };

    @BeforeEach
    void fill() throws IOException {
        for (int i = 100; i < 200; i++) {
            replica.apply(put("p/" + i, VALUE));
        }
    }

    private RangeResponse range(RangeRequest.Builder request) throws IOException {
        reads = 0;
        return replica.read(budget, keys -> RangeQuery.run(keys, request.build(), counts));
    }

    @Test
    void pageThatCannotFitIsShortenedAndKeepsItsCount() throws Exception {
        RangeResponse page = range(get("p/").setLimit(1_000));

        assertThat(page).isEqualTo(replica.range(get("p/").setLimit(KEYS_THAT_FIT / 4)));
    }

    @Test
    void pageThatFitsIsComplete() throws Exception {
        assertThat(range(get("p/").setLimit(KEYS_THAT_FIT)).getKvsCount()).isEqualTo(KEYS_THAT_FIT);
        assertThat(range(get("p/").setLimit(100).setKeysOnly(true)).getKvsCount())
                .isEqualTo(100);
    }

    @Test
    void rangeThatItsClientCannotContinueIsNeverShortened() throws Exception {
        assertThat(range(get("p/")).getMore()).isFalse();
        assertThat(range(get("p/").setLimit(100).setSortTarget(RangeRequest.SortTarget.MOD))
                        .getMore())
                .isFalse();
    }

    @Test
    void pageAfterThoseOfOtherNodesDoesNotCountTheRestAgain() throws Exception {
        range(get("p/").setLimit(2));

        RangeResponse fourth = range(get("p/").setKey(bytes("p/105\0")).setLimit(2));

        assertThat(fourth.getCount()).isEqualTo(94);
        assertThat(reads).isLessThan(10);
    }

    @Test
    void derivedCountEqualsAFullCount() throws Exception {
        Random random = new Random(Setting.seed());
        replica.apply(delete("p/120"), delete("p/150"));
        for (int i = 0; i < 300; i++) {
            RangeRequest.Builder request = get("p/" + random.nextInt(100, 210))
                    .setRangeEnd(bytes(random.nextBoolean() ? "p/160" : "\0"))
                    .setRevision(replica.revision() - random.nextInt(3));
            long expected = range(request.clone().setCountOnly(true)).getCount();

            assertThat(range(request.setLimit(random.nextInt(1, 4))).getCount()).isEqualTo(expected);
        }
    }
}
