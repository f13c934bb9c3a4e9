package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that moves to another node closes its store while clients may still read its snapshots. */
class ClosedReplicaTest {
    @Test
    void readsReportALostSnapshotSoThatTransactionsRetry(@TempDir Path directory) throws IOException {
        TestStore replica = TestStore.open(directory);
        replica.at(0, TestStore.put("a", "1"), TestStore.put("b", "2"));
        try (Snapshot snapshot = replica.store().snapshot();
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();

            replica.close();

            assertGone(() -> snapshot.get(cursor.key()));
            assertGone(cursor::next);
            assertGone(() -> snapshot.scan(KeyRange.all()));
            assertGone(() -> snapshot.scanReverse(KeyRange.all()));
        }
    }

    private static void assertGone(ThrowingCallable read) {
        assertThatThrownBy(read)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.SNAPSHOT_GONE));
    }
}
