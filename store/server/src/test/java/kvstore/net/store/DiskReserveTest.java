package kvstore.net.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.io.DiskSpace;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

class DiskReserveTest {
    private static final int RESERVE = 100_000;
    private static final Write PUT = write(Change.newBuilder().setValue(ByteString.copyFrom(new byte[1_000])));
    private static final Write DELETE = write(Change.newBuilder().setKind(Change.Kind.DELETE));

    private long freeBytes = 2 * RESERVE;
    private long nanos;
    private final DiskReserve reserve =
            new DiskReserve(() -> Optional.of(new DiskSpace(freeBytes, 10 * RESERVE)), RESERVE, () -> nanos);

    @Test
    void burstOfPutsStopsAtTheReserveAndDeletesContinue() {
        while (reserve.refusalOf(PUT) == null) {
            freeBytes -= 1_000;
        }

        assertThat(freeBytes).isEqualTo(RESERVE - 1_000);
        assertThat(reserve.refusalOf(DELETE)).isNull();
    }

    @Test
    void putsResumeOnceThereIsSpace() {
        freeBytes = 0;
        assertThat(reserve.refusalOf(PUT)).isNotNull();

        freeBytes = RESERVE;
        nanos += TimeUnit.SECONDS.toNanos(1);

        assertThat(reserve.refusalOf(PUT)).isNull();
    }

    private static Write write(Change.Builder change) {
        return Write.newBuilder().addChanges(change).build();
    }
}
