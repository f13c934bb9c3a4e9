package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.cluster.node.LimitedDisk;
import kvstore.cluster.v1.StateChunk;
import org.junit.jupiter.api.Test;

/** The reserve of the disk is 50 MiB. */
class SnapshotSpaceTest {
    private final LimitedDisk disk = new LimitedDisk();
    private final SnapshotSpace space = new SnapshotSpace(Path.of("copy.part"), disk.disk());

    @Test
    void snapshotThatDoesNotFitIsRejectedAtItsFirstChunkWithTheMissingSpace() {
        disk.setFreeMegabytes(140);

        assertThatExceptionOfType(InsufficientSpaceException.class)
                .isThrownBy(() -> space.admit(megabyteOf(200)))
                .withMessageContaining("needs 250 MiB of free disk space; free up 110 MiB");
    }

    @Test
    void receivedChunksAreNotCountedTwice() {
        assertThatNoException().isThrownBy(() -> {
            for (int received = 0; received < 3; received++) {
                disk.setFreeMegabytes(53 - received);
                space.admit(megabyteOf(received == 0 ? 3 : 0));
            }
        });
    }

    @Test
    void transferStopsWhenAnotherWriterTakesItsSpace() throws IOException {
        disk.setFreeMegabytes(250);
        space.admit(megabyteOf(200));

        disk.setFreeMegabytes(240);

        assertThatExceptionOfType(InsufficientSpaceException.class)
                .isThrownBy(() -> space.admit(megabyteOf(0)))
                .withMessageContaining("free up 9 MiB");
    }

    private static StateChunk megabyteOf(long totalMegabytes) {
        return StateChunk.newBuilder()
                .setContent(ByteString.copyFrom(new byte[1 << 20]))
                .setTotalBytes(totalMegabytes << 20)
                .build();
    }
}
