package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.stream.IntStream;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.PutRequest;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a compaction keeps, and what it frees. */
class CompactionTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void versionThatIsVisibleAtTheCompactionRevisionIsKept() throws Exception {
        replica.apply(put("a", "1"), put("b", "1"), put("a", "2"), compact(3));
        replica.collectGarbage();

        assertThat(describe(replica.range(all().setRevision(3)))).containsExactly("a=1", "b=1");
    }

    @Test
    void overwrittenVersionsAreDeleted() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"), put("a", "3"), put("b", "1"), compact(5));
        replica.collectGarbage();

        assertThat(replica.records()).as("the state, two heads and two changes").hasSize(5);
    }

    @Test
    void deletedKeyLeavesNoRecord() throws Exception {
        replica.apply(put("a", "1"), delete("a"), put("b", "1"), compact(4));
        replica.collectGarbage();

        assertThat(replica.records())
                .as("the state, and the head and change of b")
                .hasSize(3);
    }

    @Test
    void keyThatWasCreatedAgainKeepsItsHead() throws Exception {
        replica.apply(put("a", "1"), delete("a"), put("b", "1"), put("a", "2"), compact(4));
        replica.collectGarbage();

        assertThat(describe(replica.range(get("a")))).containsExactly("a=2");
        assertThat(describe(replica.range(get("a").setRevision(4)))).isEmpty();
    }

    @Test
    void watchFromTheCompactionRevisionGetsItsDeletionAndPreviousValue() throws Exception {
        replica.apply(put("a", "1"), delete("a"), compact(3));
        replica.collectGarbage();

        assertThat(describe(replica.events(3))).containsExactly("3: a deleted (was 1)");
    }

    @Test
    void readBeforeTheCompactionRevisionFails() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"), compact(3));

        assertThatThrownBy(() -> replica.range(get("a").setRevision(2))).hasMessage(EtcdError.COMPACTED.text());
    }

    @Test
    void collectionResumesInTheMiddleOfARevisionAfterARestart() throws Exception {
        for (int first = 0; first < 1_500; first += 100) {
            replica.apply(txn(IntStream.range(first, first + 100)
                    .mapToObj(i -> put("p/" + i, "x"))
                    .toArray(Message.Builder[]::new)));
        }
        replica.apply(delete("p/"), put("b", "1"));
        replica.apply(compact(replica.revision()));

        replica.tick(GarbageCollector.GRACE_MILLIS + 1);
        replica.tick(0);
        assertThat(replica.records()).as("records after two bounded steps").hasSizeGreaterThan(3);
        replica.restart();
        replica.collectGarbage();

        assertThat(replica.records()).hasSize(3);
    }

    @Test
    void binaryKeysAndEmptyValuesAreKept() throws Exception {
        Map<byte[], byte[]> entries = TestData.entries();
        for (Map.Entry<byte[], byte[]> entry : entries.entrySet()) {
            replica.apply(PutRequest.newBuilder()
                    .setKey(ByteString.copyFrom(entry.getKey()))
                    .setValue(ByteString.copyFrom(entry.getValue())));
        }
        replica.apply(put("last", "1"), delete("last"));
        replica.apply(compact(replica.revision()));

        replica.collectGarbage();

        assertThat(replica.range(all()).getKvsList())
                .map(pair -> pair.getValue().toByteArray())
                .containsExactlyElementsOf(entries.values());
    }
}
