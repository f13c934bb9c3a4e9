package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.junit.jupiter.api.Test;

class AppendWindowTest {
    private long millis;
    private long calls;
    private long nextIndex = 1;
    private final AppendWindow window = new AppendWindow(() -> TimeUnit.MILLISECONDS.toNanos(millis));

    @Test
    void slowNetworkOpensTheWindow() throws IOException {
        measure(10, 11);
        send(2);

        assertThat(window.isOpen()).isTrue();
        assertThat(window.nextIndex()).isEqualTo(nextIndex);
    }

    @Test
    void slowDiskIsNotMistakenForDistance() throws IOException {
        measure(1, 30);

        assertThat(window.isDistant()).isFalse();
    }

    @Test
    void followerThatWasBusyDuringTheFirstHeartbeatIsMeasuredAgain() throws IOException {
        measure(10, 11);
        millis += 1_000;
        assertThat(window.needsHeartbeat()).isTrue();

        exchange(0, 1);

        assertThat(window.isDistant()).isFalse();
    }

    @Test
    void distanceIsUnknownUntilAHeartbeatIsAnswered() throws IOException {
        exchange(1, 30);

        assertThat(window.isDistant()).isFalse();
    }

    @Test
    void slowConnectionThatStartsWithABacklogIsMeasured() throws IOException {
        exchange(1, 30);
        assertThat(window.needsHeartbeat()).isTrue();

        exchange(0, 29);

        assertThat(window.isDistant()).isTrue();
        assertThat(window.needsHeartbeat()).isFalse();
    }

    @Test
    void requestsGrowOnlyWithALongRoundTripThatHasBeenConfirmed() throws IOException {
        measure(100, 101);
        assertThat(window.sufficientBytes()).isEqualTo(512 << 10);

        for (int i = 0; i < 7; i++) {
            exchange(0, 100);
        }
        assertThat(window.sufficientBytes()).isGreaterThan(4_000_000);

        exchange(0, 10);
        assertThat(window.sufficientBytes()).isEqualTo(512 << 10);
    }

    @Test
    void requestsAreSpacedByTheTimeOfAnFsync() throws IOException {
        measure(10, 14);
        send(1);

        millis += 3;
        assertThat(window.freeBytes()).isZero();
        millis += 1;
        assertThat(window.freeBytes()).isPositive();
    }

    @Test
    void overdueResponseClosesTheWindow() throws IOException {
        measure(10, 11);
        send(1);
        millis += 22;

        assertThat(window.isOpen()).isFalse();
    }

    @Test
    void responsesMayOvertakeEachOther() throws IOException {
        long first = send(2);
        long second = send(1);

        assertThat(window.answered(second, true).firstIndex()).isEqualTo(3);
        assertThat(window.answered(first, true).firstIndex()).isEqualTo(1);
        assertThat(window.isEmpty()).isTrue();
    }

    @Test
    void responseToAnUnknownRequestIsAnError() {
        assertThatThrownBy(() -> window.answered(7, true)).hasMessageContaining("not in flight");
    }

    private void measure(long heartbeatMillis, long appendMillis) throws IOException {
        exchange(0, heartbeatMillis);
        exchange(1, appendMillis);
    }

    private void exchange(int entries, long roundTripMillis) throws IOException {
        long call = send(entries);
        millis += roundTripMillis;
        window.answered(call, true);
    }

    private long send(int entries) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder().setCallId(++calls));
        for (int i = 0; i < entries; i++) {
            request.addEntries(LogEntryProto.newBuilder().setIndex(nextIndex++));
        }
        window.sent(request.build());
        return calls;
    }
}
