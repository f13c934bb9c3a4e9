package kvstore.simple.lsm;

import java.io.IOException;
import kvstore.repeat.Setting;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

class SimpleLsmCrashTest {
    private final StoreContract check = StoreContract.of(new SimpleLsmFactory(), Setting.seed());

    @Test
    void powerCutLosesNoAcknowledgedWrite() throws IOException {
        check.checkPowerCuts(true);
    }

    @Test
    void powerCutWithoutFsyncLeavesAPrefixOfTheWrites() throws IOException {
        check.checkPowerCuts(false);
    }

    @Test
    void powerCutWithAFrozenMemtableLosesNothing() throws IOException {
        StoreContract.of(new SimpleLsmFactory(_ -> {}), Setting.seed()).checkPowerCuts();
    }
}
