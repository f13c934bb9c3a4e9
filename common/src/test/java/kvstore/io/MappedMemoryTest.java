package kvstore.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulates a disk failure by truncating the file: in both cases no page backs the mapping. */
class MappedMemoryTest {
    private static final int PAGE = 4096;
    private static final int BYTES = 8 * PAGE;

    /** Number of calls after which the JIT has compiled a method. */
    private static final int UNTIL_COMPILED = 20_000;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Path file;

    @SuppressWarnings("NullAway.Init")
    private Mapping mapping;

    private final byte[] array = new byte[BYTES];

    @BeforeEach
    void mapZeros() throws IOException {
        file = Files.write(directory.resolve("file"), new byte[BYTES]);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            mapping = Mapping.of(channel, MapMode.READ_WRITE, 0, BYTES);
        }
    }

    @AfterEach
    void nothingIsLeftForTheCaller() {
        byte[][] unusedThrowsWhatIsPending = new byte[0][0];
        mapping.unmap();
    }

    @Test
    void readOfAMissingPageIsDetectedAtAnyOffset() throws IOException {
        truncateTo(3 * PAGE);

        for (int round = 0; round < UNTIL_COMPILED; round++) {
            assertReads(true, round % PAGE, 2 * PAGE);
            if (round % 100 == 0) {
                assertReads(false, round % PAGE, 4 * PAGE);
                assertReads(false, 3 * PAGE - 9, 10);
                assertReads(false, 3 * PAGE, 1 + round / 100 % 20);
            }
        }
    }

    private void assertReads(boolean expected, int index, int length) {
        if (mapping.memory().read(index, array, 0, length) != expected) {
            throw new AssertionError("%d bytes from %d: expected %s".formatted(length, index, expected));
        }
    }

    @Test
    void bytesThatLookLikeAMissingPageAreRead() {
        byte[] marks = new byte[BYTES];
        Arrays.fill(marks, (byte) 0xA5);
        assertThat(mapping.memory().write(0, marks, 0, BYTES)).isTrue();

        assertThat(mapping.memory().read(0, array, 0, BYTES)).isTrue();

        assertThat(array).isEqualTo(marks);
    }

    @Test
    void writeToAMissingPageIsDetectedForAnyTrailingBytes() throws IOException {
        truncateTo(3 * PAGE);

        for (int round = 0; round < UNTIL_COMPILED; round++) {
            Arrays.fill(array, 0, 100, (byte) (round % 3));
            assertWrites(true, round % PAGE, 100);
            if (round % 100 == 0) {
                assertWrites(false, 3 * PAGE - 20, 100);
                assertWrites(false, 3 * PAGE - 1, 2);
                assertWrites(false, 3 * PAGE, 1 + round / 100 % 20);
            }
        }
    }

    private void assertWrites(boolean expected, int index, int length) {
        if (mapping.memory().write(index, array, 0, length) != expected) {
            throw new AssertionError("%d bytes to %d: expected %s".formatted(length, index, expected));
        }
    }

    @Test
    @DisplayName("touching every page detects a missing page")
    void touchFindsAMissingPage() throws IOException {
        assertThat(mapping.memory().touch()).isTrue();

        truncateTo(BYTES - PAGE);

        assertThat(mapping.memory().touch()).isFalse();
    }

    private void truncateTo(int length) throws IOException {
        try (RandomAccessFile other = new RandomAccessFile(file.toString(), "rw")) {
            other.setLength(length);
        }
    }
}
