package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

@LongTest
class JcmdTest {
    private static final int BYTES = 64 << 20;

    private byte[] leak = new byte[BYTES];

    @Test
    void liveHeapCountsALeakButNoGarbage() throws Exception {
        long leaked = leak.length;
        long retained = Jcmd.liveHeapBytes(ProcessHandle.current());

        leak = new byte[0];

        assertThat(retained - Jcmd.liveHeapBytes(ProcessHandle.current())).isBetween(leaked / 2, 2 * leaked);
    }
}
