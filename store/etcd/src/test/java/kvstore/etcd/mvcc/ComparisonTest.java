package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compare;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.Compare.CompareTarget;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The comparisons of transactions. */
class ComparisonTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void comparisonOfOneKeyUsesItsLatestVersion() throws Exception {
        replica.apply(put("a", "1"), put("a", "2"));

        assertThat(holds(compare("a", CompareTarget.MOD).setModRevision(3))).isTrue();
        assertThat(holds(compare("a", CompareTarget.MOD).setModRevision(2))).isFalse();
    }

    @Test
    void absentKeyHasRevisionZero() throws Exception {
        assertThat(holds(compare("a", CompareTarget.CREATE).setCreateRevision(0)))
                .isTrue();
        assertThat(holds(compare("a", CompareTarget.CREATE).setCreateRevision(1)))
                .isFalse();
    }

    @Test
    void absentKeyHasNoValueNotEvenAnEmptyOne() throws Exception {
        assertThat(holds(compare("a", CompareTarget.VALUE).setValue(ByteString.EMPTY)))
                .isFalse();
    }

    @Test
    void comparisonOfARangeMustHoldForEveryKey() throws Exception {
        replica.apply(put("p/1", "x"), put("p/2", "y"), put("p/3", "x"));

        assertThat(holds(compare("p/", CompareTarget.VALUE).setValue(bytes("x"))))
                .isFalse();
        assertThat(holds(compare("p/", CompareTarget.VERSION).setVersion(1))).isTrue();
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#collisions")
    void similarValuesAreNotEqual(TestData.Collision values) throws Exception {
        replica.apply(put("a", "").setValue(ByteString.copyFrom(values.first())));
        Compare.Builder compare = compare("a", CompareTarget.VALUE);

        assertThat(holds(compare.setValue(ByteString.copyFrom(values.first())))).isTrue();
        assertThat(holds(compare.setValue(ByteString.copyFrom(values.second()))))
                .isFalse();
    }

    private boolean holds(Compare.Builder compare) throws IOException {
        return replica.read(Budget.UNLIMITED, keys -> Comparison.holds(keys, compare.build()));
    }
}
