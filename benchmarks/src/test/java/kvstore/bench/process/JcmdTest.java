package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

@LongTest
class JcmdTest {
    private static final int BYTES = 64 << 20;

    @Test
    void liveHeapCountsALeakButNoGarbage() throws Exception {
        List<byte[]> leak = new ArrayList<>(List.of(new byte[BYTES]));
        long retained = Jcmd.liveHeapBytes(ProcessHandle.current());

        leak.clear();

        assertThat(retained - Jcmd.liveHeapBytes(ProcessHandle.current())).isBetween(BYTES / 2L, 2L * BYTES);
    }
}
