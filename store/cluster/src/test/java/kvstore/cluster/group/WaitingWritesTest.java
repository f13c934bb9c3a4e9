package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.ReadSet.Read;
import kvstore.cluster.group.WaitingWrites.Waiting;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

class WaitingWritesTest {
    private static final int LARGE = 1 << 20;
    private static final long IMPORTER = 1;
    private static final long SHOP = 2;

    private final WaitingWrites waiting = new WaitingWrites(10L * LARGE);
    private final List<Waiting> refused = new ArrayList<>();

    @Test
    void aSmallWriteDoesNotWaitBehindAnImport() {
        add(IMPORTER, 9, LARGE);
        add(SHOP, 1, 10);

        assertThat(waiting.takeEntry()).anyMatch(taken -> taken.write().getClient() == SHOP);
    }

    @Test
    void clientWithTheLongestQueueIsShedFirst() {
        add(IMPORTER, 9, LARGE);

        add(SHOP, 2, LARGE);

        assertThat(refused).map(WaitingWritesTest::name).containsExactly("1.9", "1.8");
    }

    @Test
    void eachClientsWritesKeepTheirOrderAndNoneIsLeft() {
        add(IMPORTER, 5, LARGE);
        add(SHOP, 3, LARGE);
        List<String> taken = new ArrayList<>();

        while (waiting.count() > 0) {
            waiting.takeEntry().forEach(write -> taken.add(name(write)));
        }

        assertThat(taken)
                .hasSize(8)
                .containsSubsequence("1.1", "1.2", "1.3", "1.4", "1.5")
                .containsSubsequence("2.1", "2.2", "2.3");
        assertThat(waiting.bytes()).isZero();
    }

    @Test
    void logEntryHasFewTransactionsThatReadManyKeys() {
        Write commit = Write.newBuilder()
                .addConditions(ReadConditions.of(new Read(KeyRange.all(), Limits.MAX_TRANSACTION_READS)))
                .build();
        for (int i = 0; i < 10; i++) {
            waiting.add(Waiting.of(commit), refused);
        }

        assertThat(waiting.takeEntry()).hasSizeBetween(1, 2);
    }

    private void add(long client, int writes, int bytes) {
        for (int number = 1; number <= writes; number++) {
            Change.Builder put = Change.newBuilder().setValue(ByteString.copyFrom(new byte[bytes]));
            waiting.add(
                    Waiting.of(Write.newBuilder()
                            .setClient(client)
                            .setNumber(number)
                            .addChanges(put)
                            .build()),
                    refused);
        }
    }

    private static String name(Waiting waiting) {
        return waiting.write().getClient() + "." + waiting.write().getNumber();
    }
}
