package kvstore.simple.leveled;

import java.io.IOException;
import kvstore.repeat.Setting;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

class SimpleLeveledCrashTest {
    private final StoreContract check = StoreContract.of(new SimpleLeveledFactory(), Setting.seed());

    @Test
    void powerCutLosesNoAcknowledgedWrite() throws IOException {
        check.checkPowerCuts(true);
    }

    @Test
    void powerCutWithoutFsyncLeavesAPrefixOfTheWrites() throws IOException {
        check.checkPowerCuts(false);
    }

    @Test
    void powerCutWithPendingBackgroundWorkLosesNothing() throws IOException {
        StoreContract.of(new SimpleLeveledFactory(Settings.DEFAULTS, _ -> {}), Setting.seed())
                .checkPowerCuts();
    }
}
