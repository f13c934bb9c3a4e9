package kvstore.own.lsm;

import java.io.IOException;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.adapter.StoreCreator;
import kvstore.simple.check.StoreBounds;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

/** The contract of docs/week2/own-lsm.md. */
class OwnLsmTest {
    private final StoreCreator creator = OwnLsm::create;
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
    void mostValuesAreOnlyOnTheDisk() throws IOException {
        bounds().checkMemory();
    }

    @Test
    void recoveryAndLookupsReadLittleOfTheData() throws IOException {
        bounds().checkDiskTraffic();
    }

    @Test
    void scanSkipsALongRunOfDeletes() throws IOException {
        bounds().checkScanOverDeletes();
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
