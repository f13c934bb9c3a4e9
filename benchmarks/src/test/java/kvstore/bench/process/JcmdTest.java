package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

@LongTest
class JcmdTest {
    private static final int BYTES = 64 << 20;

    @Test
    void liveHeapCountsALeakButNoGarbage() throws Exception {
        AtomicReference<byte[]> leak = new AtomicReference<>(new byte[BYTES]);
        long retained = Jcmd.liveHeapBytes(ProcessHandle.current());

        leak.set(new byte[0]);

        assertThat(retained - Jcmd.liveHeapBytes(ProcessHandle.current())).isBetween(BYTES / 2L, 2L * BYTES);
    }
}
