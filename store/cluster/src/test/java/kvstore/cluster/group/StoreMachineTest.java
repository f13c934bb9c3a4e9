package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.StoreOptions;
import kvstore.cluster.state.Settings;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.consensus.LogPosition;
import kvstore.io.RealDisk;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreMachineTest {
    private StoreMachine machine;

    @BeforeEach
    void applyOneWrite(@TempDir Path directory) throws IOException {
        machine = new StoreMachine(
                new StateDirectories(directory, RealDisk.instance()),
                StoreOptions.defaults(),
                (from, target, cancelled) -> {
                    throw new AssertionError("no snapshot is needed");
                });
        machine.open();
        Change.Builder put =
                Change.newBuilder().setKey(ByteString.copyFromUtf8("k")).setValue(ByteString.copyFromUtf8("v"));
        machine.apply(
                1,
                1,
                LogEntry.newBuilder()
                        .addWrites(Write.newBuilder().addChanges(put))
                        .build());
    }

    @AfterEach
    void close() throws IOException {
        machine.close();
    }

    @Test
    void pollingAnIdleStoreRetainsOnePosition() {
        for (int poll = 0; poll < 100; poll++) {
            assertThat(machine.durable()).isEqualTo(LogPosition.NONE);
        }

        assertThat(machine.pendingPositions()).isEqualTo(1);
    }

    @Test
    void aPolledPositionBecomesDurableAfterAFlush() throws IOException {
        assertThat(machine.durable()).isEqualTo(LogPosition.NONE);

        machine.flush();

        assertThat(machine.durable().index()).isEqualTo(1);
    }

    @Test
    void exceptionInApplyIsRecordedAsADefectAndNotAsADiskFailure() {
        LogEntry invalid = LogEntry.newBuilder()
                .addWrites(Settings.change(Settings.FORMAT, ByteString.EMPTY, ByteString.copyFromUtf8("no number")))
                .build();

        assertThatThrownBy(() -> machine.apply(1, 2, invalid)).isInstanceOf(NumberFormatException.class);

        assertThat(machine.defect().orElseThrow())
                .contains("entry 2", "NumberFormatException")
                .doesNotContain("disk");
    }
}
