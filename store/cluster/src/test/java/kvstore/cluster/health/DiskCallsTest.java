package kvstore.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

class DiskCallsTest {
    private static final Path FILE = Path.of("/table");

    private final List<Long> sampledSeconds = new ArrayList<>();
    private long nanos;
    private final DiskCalls calls = new DiskCalls(() -> nanos);

    @Test
    void ageOfACallCountsFromItsOwnStart() throws IOException {
        try (ReadFile file = calls.over(diskWithSlowReads()).openImmutable(FILE)) {
            file.read(0, new byte[1], 0, 1);
            file.read(0, new byte[1], 0, 1);
            sampleAndWait();
        }

        assertThat(sampledSeconds).containsExactly(0L, 5L, 0L, 5L, 0L);
    }

    @Test
    void failedCallKeepsItsExceptionAndIsNoLongerMeasured() {
        Disk disk = calls.over(new SimulatedDisk());

        assertThatThrownBy(() -> disk.openRead(FILE)).isInstanceOf(NoSuchFileException.class);
        sampleAndWait();
        sampleAndWait();

        assertThat(sampledSeconds).containsOnly(0L);
    }

    @Test
    void longFsyncIsAHangButNotAHungRead() throws IOException {
        Disk slow = new ForwardingDisk(new SimulatedDisk()) {
            @Override
            public void forceDirectory(Path directory) {
                calls.sample();
                nanos += Stalls.MAX_DISK_CALL.toNanos() + 1;
                calls.sample();
            }
        };

        calls.over(slow).forceDirectory(FILE);

        assertThat(calls.longestCall()).isGreaterThan(Stalls.MAX_DISK_CALL);
        assertThat(calls.isReadHung()).isFalse();
    }

    private void sampleAndWait() {
        calls.sample();
        sampledSeconds.add(calls.longestCall().toSeconds());
        nanos += Duration.ofSeconds(5).toNanos();
    }

    private Disk diskWithSlowReads() {
        return new ForwardingDisk(new SimulatedDisk()) {
            @Override
            public ReadFile openImmutable(Path file) {
                return new ReadFile() {
                    @Override
                    public void read(long position, byte[] bytes, int offset, int length) {
                        sampleAndWait();
                        sampleAndWait();
                    }

                    @Override
                    public long size() {
                        return 1;
                    }

                    @Override
                    public void close() {}
                };
            }
        };
    }
}
