package kvstore.own.leveled;

import java.io.IOException;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.simple.check.CompactionBounds;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

/** The stages {@code sessions} and {@code full} of docs/week3/own-leveled.md. */
@LongTest
class OwnLeveledUpkeepTest {
    @Test
    void shortSessionsLeaveBoundedFiles() throws IOException {
        new CompactionBounds(OwnLeveled::create, Setting.seed()).checkSpaceAcrossSessions();
    }

    @Test
    void fullCompactionLeavesOnlyTheLiveData() throws IOException {
        new CompactionBounds(OwnLeveled::create, Setting.seed()).checkSpaceAfterFullCompaction();
    }

    @Test
    void fullCompactionLosesNothingEvenIfInterrupted() throws IOException {
        new StoreContract(OwnLeveled::create, Setting.seed()).checkFullCompactions();
    }
}
