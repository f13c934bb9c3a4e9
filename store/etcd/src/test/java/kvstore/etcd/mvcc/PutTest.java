package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.PutRequest;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The numbers that a put gives to a key. */
class PutTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void firstPutCreatesVersionOneAtRevisionTwo() throws Exception {
        replica.apply(put("a", "1"));

        assertThat(numbersOf("a"))
                .as("create revision, mod revision and version")
                .containsExactly(2L, 2L, 1L);
    }

    @Test
    void updateKeepsTheCreateRevisionAndCountsTheVersion() throws Exception {
        replica.apply(put("a", "1"), put("b", "1"), put("a", "2"));

        assertThat(numbersOf("a")).containsExactly(2L, 4L, 2L);
    }

    @Test
    void putAfterADeletionStartsANewLifeOfTheKey() throws Exception {
        replica.apply(put("a", "1"), delete("a"), put("a", "2"));

        assertThat(numbersOf("a")).containsExactly(4L, 4L, 1L);
    }

    @Test
    void putsOfOneTransactionShareARevision() throws Exception {
        replica.apply(txn(put("a", "1"), put("b", "1")));

        assertThat(List.of(numbersOf("a"), numbersOf("b"))).containsOnly(List.of(2L, 2L, 1L));
    }

    @Test
    void changeLinksToThePreviousVersion() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"));

        KeyChange change = replica.read(Budget.UNLIMITED, keys -> keys.change(keys.head(bytes("a"))));

        assertThat(change.getPrevious().getModRevision()).isEqualTo(2);
    }

    @Test
    void binaryKeysAndEmptyValuesCountTheirVersions() throws Exception {
        for (Map.Entry<byte[], byte[]> entry : TestData.entries().entrySet()) {
            ByteString key = ByteString.copyFrom(entry.getKey());
            PutRequest.Builder put =
                    PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(entry.getValue()));

            replica.apply(put, put);

            KeyVersion head = replica.read(Budget.UNLIMITED, keys -> keys.head(key));
            assertThat(head.getVersion()).as("version").isEqualTo(2);
            assertThat(head.getCreateRevision()).as("create revision").isEqualTo(head.getModRevision() - 1);
        }
    }

    private List<Long> numbersOf(String key) throws IOException {
        KeyVersion head = replica.read(Budget.UNLIMITED, keys -> keys.head(bytes(key)));
        return List.of(head.getCreateRevision(), head.getModRevision(), head.getVersion());
    }
}
