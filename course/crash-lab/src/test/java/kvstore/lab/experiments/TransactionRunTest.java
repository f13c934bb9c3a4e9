package kvstore.lab.experiments;

import java.io.IOException;
import kvstore.StorageEngine;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@LongTest
class TransactionRunTest {
    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    @DisplayName("P23 P23.1: transactions that share group commits are strictly serializable across power losses")
    void transactionsAreSerializableAcrossPowerLosses(String engine) throws IOException {
        int crashes = Sample.of(10, 20, 100);

        String totals = new TransactionRun(StorageEngine.named(engine), Setting.seed(), new CheckCounts()).run(crashes);

        System.out.println("%s, %d power losses: %s".formatted(engine, crashes, totals));
    }
}
