package kvstore.own.map;

import java.io.IOException;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.adapter.StoreCreator;
import kvstore.simple.check.StoreBounds;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

/** The contract of docs/week1/own-map.md. */
class OwnMapTest {
    private final StoreCreator creator = (disk, directory, memtableBytes) -> OwnMap.create(disk, directory);
    private final StoreContract contract = new StoreContract(creator, Setting.seed());

    @Test
    void readsMatchTheModel() throws IOException {
        contract.checkReads(TestData.keys());
    }

    @Test
    void reopenedStoreMatchesTheModel() throws IOException {
        contract.checkReopening(TestData.keys());
    }

    @Test
    void storeStartsNoThread() throws IOException {
        contract.checkNoThreads();
    }

    @Test
    void writeWithoutSyncIsCheap() throws IOException {
        bounds().checkCostOfWrites();
    }

    @Test
    void flushFreesTheSpaceOfOldValues() throws IOException {
        bounds().checkSpaceAfterFlush();
    }

    @Test
    void powerCutLeavesAPrefixWithAllDurableBatches() throws IOException {
        contract.checkPowerCuts();
    }

    @Test
    void recoveredStoreKeepsLaterWrites() throws IOException {
        contract.checkWritesAfterRecovery();
    }

    @Test
    void powerCutDuringRecoveryLosesNothing() throws IOException {
        contract.checkPowerCutsDuringRecovery();
    }

    @Test
    void flippedBitInAClosedStoreIsReportedOrHarmless() throws IOException {
        contract.checkCorruptionAfterClose();
    }

    @Test
    void flippedBitAfterACrashCostsAtMostTheLastBatch() throws IOException {
        contract.checkCorruptionAfterCrash();
    }

    @Test
    void failedDiskWriteLosesNoDurableBatch() throws IOException {
        contract.checkFailedWrites();
    }

    @Test
    void failedDiskReadIsNotMistakenForMissingData() throws IOException {
        contract.checkFailedReads();
    }

    private StoreBounds bounds() throws IOException {
        return new StoreBounds(creator, Setting.seed());
    }
}
