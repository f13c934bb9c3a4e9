package kvstore.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class MappedReadFileTest {
    private static final int BYTES = 100_000;

    private final byte[] content = new byte[BYTES];
    private final Residency residency = new Residency();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Path path;

    @BeforeEach
    void write() throws IOException {
        new SplittableRandom(1).nextBytes(content);
        path = Files.write(directory.resolve("file"), content);
    }

    @Test
    void readsAnyPart() throws IOException {
        SplittableRandom random = new SplittableRandom(2);
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            for (int i = 0; i < 1000; i++) {
                int from = random.nextInt(BYTES);
                int length = random.nextInt(BYTES - from + 1);
                byte[] read = new byte[length + 5];
                file.read(from, read, 5, length);
                assertThat(Arrays.equals(read, 5, 5 + length, content, from, from + length))
                        .as("%d bytes from %d", length, from)
                        .isTrue();
            }
            assertThat(file.size()).isEqualTo(BYTES);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void interruptsDuringAnOpenLeakNoMapping() throws Exception {
        FutureTask<Path> opens = new FutureTask<>(() -> {
            for (int i = 0; i < 200; i++) {
                MappedReadFile.open(path, residency).close();
            }
            return path.toRealPath();
        });
        Thread opener = Thread.ofPlatform().start(opens);
        while (!opens.isDone()) {
            opener.interrupt();
            LockSupport.parkNanos(50_000); // leaves time between interrupts for the opener to reach the mapping
        }

        assertThat(Files.readString(Path.of("/proc/self/maps")))
                .doesNotContain(opens.get().toString());
    }

    @Test
    void readPastTheEndThrowsEofException() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            assertThatThrownBy(() -> file.read(BYTES - 3, new byte[4], 0, 4))
                    .isInstanceOf(EOFException.class)
                    .hasMessageContaining(path.toString());
        }
    }

    @Test
    void anInterruptedThreadReadsAndKeepsItsFlag() throws IOException {
        Thread.currentThread().interrupt();
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            byte[] read = new byte[BYTES];
            file.read(0, read, 0, BYTES);

            assertThat(Arrays.equals(read, content)).isTrue();
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void deletedFileStaysReadable() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            Files.delete(path);
            byte[] read = new byte[BYTES];
            file.read(0, read, 0, BYTES);

            assertThat(Arrays.equals(read, content)).isTrue();
        }
    }

    @Test
    void readAfterCloseThrowsInsteadOfCrashing() throws IOException {
        MappedReadFile file = MappedReadFile.open(path, residency);
        file.close();
        file.close();

        assertThatThrownBy(() -> file.read(0, new byte[1], 0, 1)).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void readDuringACloseCompletesOrThrowsClosedChannelException() throws Exception {
        for (int round = 0; round < 50; round++) {
            MappedReadFile file = MappedReadFile.open(path, residency);
            CountDownLatch reading = new CountDownLatch(1);
            FutureTask<Void> reads = new FutureTask<>(() -> {
                while (true) {
                    byte[] read = new byte[BYTES];
                    file.read(0, read, 0, BYTES);
                    reading.countDown();
                    assertThat(Arrays.equals(read, content)).isTrue();
                }
            });
            Thread.ofPlatform().start(reads);
            reading.await();

            file.close();

            assertThatThrownBy(reads::get).hasCauseInstanceOf(ClosedChannelException.class);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX) // the file must be sparse
    void readsBeyondTheRangeOfAnInt() throws IOException {
        long position = (1L << 32) - 7;
        try (RandomAccessFile sparse = new RandomAccessFile(path.toString(), "rw")) {
            sparse.seek(position);
            sparse.write(content);
        }
        byte[] read = new byte[BYTES];

        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            file.read(position, read, 0, BYTES);
        }

        assertThat(Arrays.equals(read, content)).isTrue();
    }

    @Test
    void emptyFileOpens() throws IOException {
        truncateTo(0);

        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            file.read(0, new byte[0], 0, 0);

            assertThat(file.size()).isZero();
        }
    }

    @Test
    void truncationIsDetectedOnRead() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            truncateTo(10);

            assertThatThrownBy(() -> file.read(0, new byte[BYTES], 0, BYTES))
                    .isInstanceOf(EOFException.class)
                    .hasMessageContaining(path + " ends at offset 10, before " + BYTES);
        }
    }

    @Test
    void truncationWithinAPageIsDetectedAfterAChecksumMismatch() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            truncateTo(10);
            file.read(0, new byte[100], 0, 100);

            assertThatThrownBy(file::checkReadable)
                    .isInstanceOf(EOFException.class)
                    .hasMessageContaining("it was truncated while it was open");
        }
    }

    @Test
    void missingPageIsNotReadFromAnotherFileOfTheSameName() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            truncateTo(0);
            Files.move(path, directory.resolve("renamed"));
            Files.write(path, content);

            file.checkReadable();
            assertThatThrownBy(() -> file.read(0, new byte[BYTES], 0, BYTES))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot read " + path);
        }
    }

    @Test
    void restoredPageIsReadable() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            truncateTo(0);
            assertThatThrownBy(() -> file.read(0, new byte[BYTES], 0, BYTES)).isInstanceOf(IOException.class);
            Files.write(path, content);

            byte[] read = new byte[BYTES];
            file.read(0, read, 0, BYTES);

            assertThat(Arrays.equals(read, content)).isTrue();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readsThatMissThePageCacheSwitchToSystemCalls() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(path.toString(), "rw")) {
            sparse.setLength(8L << 30); // the pages of a hole are not cached until they are read
        }
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            for (long position = 0; position < file.size() && residency.isHigh(); position += 1 << 20) {
                file.read(position, new byte[1], 0, 1);
            }
        }
        assertThat(residency.isHigh()).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readsThatHitThePageCacheSwitchBackToTheMapping() throws IOException {
        residency.record(false);
        byte[] read = new byte[100];
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            for (int i = 0; i < 100 * Residency.HITS_TO_MAP && !residency.isHigh(); i++) {
                file.read(5, read, 0, read.length);
                assertThat(Arrays.equals(read, 0, 100, content, 5, 105)).isTrue();
            }
        }
        assertThat(residency.isHigh()).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void systemCallsDoNotReadAnotherFileOfTheSameName() throws IOException {
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            Files.move(path, directory.resolve("renamed"));
            Files.write(path, new byte[BYTES]);
            residency.record(false);

            byte[] read = new byte[BYTES];
            file.read(0, read, 0, BYTES);

            assertThat(Arrays.equals(read, content)).isTrue();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void adviceForMissingOrUnmappedPagesIsHarmless() throws IOException {
        residency.record(false);
        byte[] read = new byte[100];
        try (MappedReadFile file = MappedReadFile.open(path, residency)) {
            truncateTo(5_000);
            PageAdvice.willNeed(1, read.length);

            assertThatThrownBy(() -> file.read(50_000, read, 0, read.length)).isInstanceOf(EOFException.class);
            file.read(4_050, read, 0, read.length);
        }
        assertThat(read).isEqualTo(Arrays.copyOfRange(content, 4_050, 4_150));
    }

    private void truncateTo(int length) throws IOException {
        try (RandomAccessFile other = new RandomAccessFile(path.toString(), "rw")) {
            other.setLength(length);
        }
    }
}
