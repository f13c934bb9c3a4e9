package kvstore.simple.map;

import java.io.IOException;
import kvstore.repeat.Setting;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

class SimpleMapCrashTest {
    private final StoreContract check = StoreContract.of(new SimpleMapFactory(), Setting.seed());

    @Test
    void powerCutLosesNoAcknowledgedWrite() throws IOException {
        check.checkPowerCuts(true);
    }

    @Test
    void powerCutWithoutFsyncLeavesAPrefixOfTheWrites() throws IOException {
        check.checkPowerCuts(false);
    }
}
