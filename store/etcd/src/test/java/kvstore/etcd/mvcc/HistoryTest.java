package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.Event;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The events that watches read. */
class HistoryTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void creationHasNoPreviousValue() throws Exception {
        replica.apply(put("a", "1"), delete("a"), put("a", "2"));

        assertThat(describe(replica.events(4))).containsExactly("4: a=2");
    }

    @Test
    void updateAndDeletionHaveThePreviousValue() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"), delete("a"));

        assertThat(describe(replica.events(3))).containsExactly("3: a=2 (was 1)", "4: a deleted (was 2)");
    }

    @Test
    void previousValueIsSentOnlyOnRequest() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"));

        History.Page page = replica.read(Budget.UNLIMITED, keys -> History.read(keys, KeySpan.ALL, 3, false));

        assertThat(describe(page.events())).containsExactly("3: a=2");
    }

    @Test
    void previousValueIsThatOfThePreviousRevision() throws Exception {
        replica.apply(put("a", "1"), txn(put("a", "2"), delete("a").setRangeEnd(KeySpan.ALL.end())));

        assertThat(describe(replica.events(3))).containsExactly("3: a=2 (was 1)", "3: a deleted (was 1)");
    }

    @Test
    void pageEndsOnlyBetweenRevisions() throws Exception {
        String large = "x".repeat(History.PAGE_BYTES);
        replica.apply(txn(put("a", large), put("b", large)), put("c", "1"));

        History.Page page = replica.read(Budget.UNLIMITED, keys -> History.read(keys, KeySpan.ALL, 2, false));

        assertThat(page.events()).hasSize(2);
        assertThat(page.through()).isEqualTo(2);
    }

    @Test
    void binaryAndEmptyValuesArePutEvents() throws Exception {
        for (byte[] value : TestData.values()) {
            replica.apply(put("a", "").setValue(ByteString.copyFrom(value)));
        }

        assertThat(replica.events(2))
                .allMatch(event -> event.getType() == Event.EventType.PUT)
                .map(event -> event.getKv().getValue().toByteArray())
                .containsExactlyElementsOf(TestData.values());
    }
}
