package kvstore.own.leveled;

import java.io.IOException;
import kvstore.repeat.Budget;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.adapter.StoreCreator;
import kvstore.simple.check.CompactionBounds;
import kvstore.simple.check.StoreBounds;
import kvstore.simple.check.StoreContract;
import kvstore.simple.check.WriteWorkload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** The contract of docs/week3/own-leveled.md. */
@LongTest
class OwnLeveledTest {
    private final StoreCreator creator = OwnLeveled::create;
    private final StoreContract contract = new StoreContract(creator, Setting.seed());

    @Test
    void readsMatchTheModelAcrossReopening() throws IOException {
        contract.checkReopening(TestData.keys());
    }

    @Test
    void storeStartsNoThread() throws IOException {
        contract.checkNoThreads();
    }

    @Test
    void boundsOfWeek2Hold() throws IOException {
        new StoreBounds(creator, Setting.seed()).checkCostOfWrites();
        new StoreBounds(creator, Setting.seed()).checkMemory();
        new StoreBounds(creator, Setting.seed()).checkDiskTraffic();
        new StoreBounds(creator, Setting.seed()).checkScanOverDeletes();
    }

    @Test
    void powerCutsAndRecoveryLoseNothing() throws IOException {
        contract.checkPowerCuts();
        contract.checkWritesAfterRecovery();
        contract.checkPowerCutsDuringRecovery();
    }

    @Test
    void flippedBitIsReportedOrHarmless() throws IOException {
        contract.checkCorruptionAfterClose();
        contract.checkCorruptionAfterCrash();
    }

    @Test
    void diskErrorLosesNothing() throws IOException {
        contract.checkFailedWrites();
        contract.checkFailedReads();
    }

    @Test
    void overwrittenAndDeletedEntriesFreeTheirSpace() throws IOException {
        bounds().checkSpace();
    }

    @Test
    void bytesWrittenAreWithinTheBudgetAndScansStayCheap(TestReporter reporter) throws IOException {
        for (WriteWorkload workload : WriteWorkload.values()) {
            new Budget(workload.unit(), workload.limit(), workload.tuned(), "tuned store (tiered)")
                    .check(reporter, bounds().bytesWrittenPerByte(workload));
        }
    }

    @Test
    void getReadsOnlyTheFileThatHasItsKey() throws IOException {
        bounds().checkFilesPerGet();
    }

    @Test
    void powerCutDuringAMergeLosesNothing() throws IOException {
        contract.checkPowerCutsDuringMerges();
    }

    @Test
    void diskErrorDuringAMergeLosesNothing() throws IOException {
        contract.checkFaultsDuringMerges();
    }

    private CompactionBounds bounds() throws IOException {
        return new CompactionBounds(creator, Setting.seed());
    }
}
